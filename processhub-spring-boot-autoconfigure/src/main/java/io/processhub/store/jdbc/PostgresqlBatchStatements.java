/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jdbc;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import javax.sql.DataSource;

/**
 * The statements of {@link PostgresqlBatches}. A statement has only the parts that its
 * batch needs, because PostgreSQL opens the table and prepares the expressions of each
 * part for every execution, even if the part has no rows.
 * <p>
 * The joins use {@code = ANY}, which rules out hash and merge joins, and the other
 * conditions are expressions that no index covers. Whatever the table statistics say, the
 * plan is therefore one primary key lookup per array element, which also locks the rows
 * in the order of the array. Where possible, {@code UNNEST} stands in a select list,
 * because a {@code FROM} clause copies each array into a tuple store.
 */
final class PostgresqlBatchStatements {

	private static final String REQUIRE = """
			SELECT OWNER FROM (SELECT UNNEST(?::TEXT[]), UNNEST(?::INT8[]), UNNEST(?::INT8[])) U (OWNER, ID, STAMP)
			WHERE (SELECT U.STAMP IN (0, M.STAMP) FROM %1$sMESSAGE M WHERE M.ID = ANY (ARRAY[U.ID])) IS NOT TRUE""";

	private static final String IF_NONE_MISSING = " AND U.ID <> ALL (ARRAY(SELECT OWNER FROM MISSING))";

	private static final String SAVE = """
			UPDATE %1$sPROCESS P
			SET STATE_VERSION = U.VERSION, STATE = U.STATE, BOOK = U.BOOK, REVISION = U.REVISION, UPDATED_AT = ?
			FROM (SELECT UNNEST(?::TEXT[]), UNNEST(?::INT8[]), UNNEST(?::INT8[]), UNNEST(?::INT8[]), UNNEST(?::INT8[]),
			UNNEST(?::INT8[]), UNNEST(?::BYTEA[]), UNNEST(?::BYTEA[]))
			U (ID, EPOCH, LOWEST, HIGHEST, REVISION, VERSION, STATE, BOOK)
			WHERE P.PROCESS_ID = ANY (ARRAY[U.ID]) AND P.HUB_ID || '' = ? AND P.PHASE + 0 = %2$d
			AND P.EPOCH - U.EPOCH = 0 AND P.REVISION BETWEEN U.LOWEST AND U.HIGHEST%4$s
			RETURNING U.ID""";

	private static final String DELETE = """
			DELETE FROM %1$sMESSAGE M
			USING (SELECT UNNEST(?::TEXT[]), UNNEST(?::INT8[]), UNNEST(?::INT8[]), UNNEST(?::TEXT[])) U (OWNER, ID, STAMP, KEY)
			WHERE M.ID = ANY (ARRAY[U.ID]) AND %4$s %5$s RETURNING M.ID""";

	private static final String KEEP = """
			UPDATE %1$sMESSAGE M SET PHASE = %3$d, DUE_AT = U.KEPT_UNTIL, %6$s
			FROM (SELECT UNNEST(?::TEXT[]), UNNEST(?::INT8[]), UNNEST(?::INT8[]), UNNEST(?::TEXT[]), UNNEST(?::INT8[]))
			U (OWNER, ID, STAMP, KEY, KEPT_UNTIL)
			WHERE M.ID = ANY (ARRAY[U.ID]) AND %4$s %5$s RETURNING M.ID""";

	private static final String IF_SAME_MESSAGE = "AND U.STAMP IN (0, M.STAMP) AND (U.KEY IS NULL OR U.KEY = M.MESSAGE_KEY)";

	private static final String IF_UNHANDLED = " AND HUB_ID || '' = ? AND PHASE + 0 <> " + MessageRows.HANDLED;

	private static final String ADD = """
			INSERT INTO %1$sMESSAGE (HUB_ID, FORMAT, FAILED_ATTEMPTS, PROCESS_ID, PHASE, DUE_AT, MESSAGE_KEY, NAME, BODY, SENT_AT,
				REQUEST_ID, STAMP)
			SELECT ?, ?, 0, RECIPIENT, PHASE, DUE_AT, KEY, NAME, BODY, SENT_AT, REQUEST_ID, STAMP
			FROM UNNEST(?::TEXT[], ?::TEXT[], ?::INT8[], ?::INT8[], ?::TEXT[], ?::TEXT[], ?::BYTEA[], ?::INT8[], ?::TEXT[],
				?::INT8[])
				WITH ORDINALITY U (OWNER, RECIPIENT, PHASE, DUE_AT, KEY, NAME, BODY, SENT_AT, REQUEST_ID, STAMP, N)
			WHERE %4$s ORDER BY N
			ON CONFLICT (MESSAGE_KEY, HUB_ID) WHERE MESSAGE_KEY IS NOT NULL DO NOTHING""";

	private static final String IF_SAVED = "OWNER = ANY (ARRAY(SELECT ID FROM SAVED))";

	/**
	 * Makes the insert wait for the delete, because a commit may cancel a message and
	 * reuse its idempotency key.
	 */
	private static final String AFTER_DELETE = " AND (SELECT COUNT(*) FROM DELETED) >= 0";

	private final Map<Set<Part>, PostgresqlStatement> statements = new ConcurrentHashMap<>();

	private final DataSource dataSource;

	private final LockTimeouts locks;

	private final String prefix;

	PostgresqlBatchStatements(DataSource dataSource, LockTimeouts locks, String prefix) {
		this.dataSource = dataSource;
		this.locks = locks;
		this.prefix = prefix;
	}

	/**
	 * Return the statement with the given parts. With {@link Part#SAVE} or
	 * {@link Part#COMPLETE}, the statement returns a row for each owner whose changes
	 * were applied. With {@link Part#ADD}, the second column is the number of inserted
	 * messages.
	 * @param parts a set that the caller does not change afterwards
	 */
	PostgresqlStatement get(Set<Part> parts) {
		return this.statements.computeIfAbsent(parts,
				(key) -> new PostgresqlStatement(this.dataSource, this.locks, toSql(key)));
	}

	private String toSql(Set<Part> parts) {
		List<String> queries = parts.stream()
			.sorted()
			.map((part) -> part.alias + " AS (" + toSql(part, parts) + ")")
			.toList();
		if (!hasOwners(parts)) {
			return parts.contains(Part.ADD) ? format(ADD, "TRUE", "")
					: "WITH " + String.join(", ", queries) + " SELECT 1";
		}
		return (parts.size() == 1) ? format(SAVE, "", "") : "WITH %s SELECT ID%s FROM SAVED"
			.formatted(String.join(", ", queries), parts.contains(Part.ADD) ? ", (SELECT COUNT(*) FROM ADDED)" : "");
	}

	private String toSql(Part part, Set<Part> parts) {
		return switch (part) {
			case REQUIRE -> format(REQUIRE, "", "");
			case SAVE -> format(SAVE, parts.contains(Part.REQUIRE) ? IF_NONE_MISSING : "", "");
			case DELETE, KEEP ->
				format((part == Part.DELETE) ? DELETE : KEEP, parts.contains(Part.SAVE) ? IF_SAVED : "TRUE",
						IF_SAME_MESSAGE + (parts.contains(Part.COMPLETE) ? IF_UNHANDLED : ""));
			case COMPLETE -> Stream.of(Part.DELETE, Part.KEEP)
				.filter(parts::contains)
				.map((removal) -> "SELECT ID::TEXT FROM " + removal.alias)
				.collect(Collectors.joining(" UNION ALL "));
			case OPEN_REQUESTS -> format(PostgresqlRequests.OPEN, IF_SAVED, "");
			case CHANGE_REQUESTS -> format(PostgresqlRequests.CHANGE, IF_SAVED, "");
			case CLOSE_REQUESTS -> format(PostgresqlRequests.CLOSE, IF_SAVED, "");
			case ADD -> format(ADD, IF_SAVED + (parts.contains(Part.DELETE) ? AFTER_DELETE : ""), "") + " RETURNING 1";
			case JOURNAL -> new JournalRows(this.prefix + "JOURNAL").insertFromArrays(IF_SAVED);
		};
	}

	private static boolean hasOwners(Set<Part> parts) {
		return parts.contains(Part.SAVE) || parts.contains(Part.COMPLETE);
	}

	private String format(String template, String condition, String rowCondition) {
		return String.format(Locale.ROOT, template, this.prefix, JdbcProcessStore.RUNNING, MessageRows.HANDLED,
				condition, rowCondition, MessageRows.ERASE);
	}

	/**
	 * The parts of a statement, in the order of their parameters.
	 */
	enum Part {

		/**
		 * Finds the processes that have handled a required message which is missing.
		 */
		REQUIRE("MISSING"),

		/**
		 * Saves states. The saved processes are the owners of the other changes.
		 */
		SAVE("SAVED"),

		/**
		 * Deletes handled messages.
		 */
		DELETE("DELETED"),

		/**
		 * Keeps only the keys of handled messages.
		 */
		KEEP("KEPT"),

		/**
		 * Makes the messages that this statement removes the owners of the other changes.
		 */
		COMPLETE("SAVED"),

		/**
		 * Inserts requests.
		 */
		OPEN_REQUESTS("OPENED"),

		/**
		 * Updates requests.
		 */
		CHANGE_REQUESTS("CHANGED"),

		/**
		 * Deletes requests.
		 */
		CLOSE_REQUESTS("CLOSED"),

		/**
		 * Inserts messages.
		 */
		ADD("ADDED"),

		/**
		 * Inserts the journal entries of the saved processes.
		 */
		JOURNAL("RECORDED");

		private final String alias;

		Part(String alias) {
			this.alias = alias;
		}

	}

}
