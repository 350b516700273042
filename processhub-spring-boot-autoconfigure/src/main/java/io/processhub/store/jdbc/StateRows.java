/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jdbc;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.ToLongFunction;

import org.jspecify.annotations.Nullable;

import org.springframework.dao.support.DataAccessUtils;
import org.springframework.jdbc.core.JdbcTemplate;

import io.processhub.store.EntryVersion;
import io.processhub.store.StateCommit;
import io.processhub.store.StateSave;
import io.processhub.store.StoredState;

/**
 * Reads and writes the state in the rows of processes.
 */
final class StateRows {

	private final String table;

	private final Clock clock;

	StateRows(String table, Clock clock) {
		this.table = table;
		this.clock = clock;
	}

	Map<String, Row> read(JdbcTemplate jdbc, String hub, Collection<String> ids, boolean withStates) {
		return read(jdbc, hub, ids, withStates, this.table, "");
	}

	/**
	 * Read the rows of the given processes, and lock them until the transaction ends.
	 */
	Map<String, Row> lock(JdbcTemplate jdbc, String hub, Collection<String> ids) {
		return lock(jdbc, hub, ids, false);
	}

	Map<String, Row> lock(JdbcTemplate jdbc, String hub, Collection<String> ids, boolean withStates) {
		return read(jdbc, hub, new TreeSet<>(ids), withStates, RowsById.forLocking(jdbc, this.table), lockClause(jdbc));
	}

	/**
	 * Return the clause that locks rows in the order of their ids, like all other
	 * transactions, to avoid deadlocks.
	 */
	static String lockClause(JdbcTemplate jdbc) {
		return "ORDER BY PROCESS_ID" + ((Dialect.of(jdbc) instanceof PostgresqlDialect) ? " COLLATE \"C\"" : "")
				+ " FOR UPDATE";
	}

	private Map<String, Row> read(JdbcTemplate jdbc, String hub, Collection<String> ids, boolean withStates,
			String from, String rest) {

		Map<String, Row> rows = new HashMap<>();
		RowsById.query(jdbc,
				"SELECT PROCESS_ID, PHASE, INCARNATION, EPOCH, REVISION"
						+ (withStates ? ", STATE_VERSION, STATE, BOOK" : "") + " FROM " + from,
				rest, hub, ids, (row) -> rows.put(row.getString(1), new Row(row.getInt(2), row.getLong(3),
						row.getLong(4), row.getLong(5), withStates ? state(row) : StoredState.NONE)));
		return rows;
	}

	private static StoredState state(ResultSet row) throws SQLException {
		return new StoredState(row.getInt(6), row.getBytes(7), row.getBytes(8));
	}

	/**
	 * Save state.
	 * @param saves at most one save for each process, sorted by process id
	 * @return whether each save is now durable, by process id
	 */
	Map<String, Boolean> save(JdbcTemplate jdbc, String hub, List<StateSave> saves) {
		int[] counts = write(jdbc, hub, saves, StateSave::base, StateSave::revision);
		Map<String, Boolean> saved = new HashMap<>();
		List<StateSave> doubtful = new ArrayList<>();
		for (int i = 0; i < counts.length; i++) {
			if (counts[i] == 1) {
				saved.put(saves.get(i).id(), true);
			}
			else {
				doubtful.add(saves.get(i));
			}
		}
		if (!doubtful.isEmpty()) {
			Map<String, Row> rows = read(jdbc, hub, doubtful.stream().map(StateSave::id).toList(), false);
			for (StateSave save : doubtful) {
				Row row = rows.get(save.id());
				saved.put(save.id(), row != null && row.accepts(save) && row.revision() >= save.revision());
			}
		}
		return saved;
	}

	/**
	 * Overwrite the state in rows regardless of their revisions. The epochs must still
	 * match.
	 * @param states the saves, sorted by process id
	 */
	void replace(JdbcTemplate jdbc, String hub, List<StateSave> states) {
		write(jdbc, hub, states, (state) -> Long.MIN_VALUE, (state) -> Long.MAX_VALUE);
	}

	/**
	 * Update the rows whose epoch matches and whose revision is in the given range.
	 * @param lowest returns the lowest revision that a save may overwrite
	 * @param highest returns the highest revision that a save may overwrite
	 * @return the update counts
	 */
	private int[] write(JdbcTemplate jdbc, String hub, List<StateSave> saves, ToLongFunction<StateSave> lowest,
			ToLongFunction<StateSave> highest) {
		long now = this.clock.millis();
		return jdbc.batchUpdate(updateStatement(),
				saves.stream()
					.map((save) -> arguments(hub, save, now, lowest.applyAsLong(save), highest.applyAsLong(save)))
					.toList());
	}

	/**
	 * Save a state on PostgreSQL, and evaluate expressions in the same statement.
	 * @return the value of the first expression, or {@code null} if the row does not have
	 * the expected epoch and revision
	 */
	@Nullable String saveReturning(JdbcTemplate jdbc, String hub, StateSave save, String expressions) {
		return DataAccessUtils
			.singleResult(jdbc.query(updateStatement() + " RETURNING " + expressions, (row, number) -> row.getString(1),
					arguments(hub, save, this.clock.millis(), save.base(), save.revision())));
	}

	/**
	 * Save a state as {@link #saveReturning} does, and insert the journal entries of its
	 * commit in the same statement.
	 */
	@Nullable String saveWithJournalReturning(JdbcTemplate jdbc, String hub, StateCommit commit, JournalRows journal,
			String expressions) {
		ArrayParameters parameters = new ArrayParameters();
		for (Object argument : arguments(hub, commit.save(), this.clock.millis(), commit.save().base(),
				PostgresqlBatches.highestRevision(commit))) {
			parameters.value(argument);
		}
		JournalRows.bind(parameters, hub, JournalRows.entriesOf(List.of(commit)));
		String sql = "WITH SAVED AS (" + updateStatement() + " RETURNING " + expressions + "), RECORDED AS ("
				+ journal.insertFromArrays("EXISTS (SELECT FROM SAVED)") + ") SELECT * FROM SAVED";
		return DataAccessUtils.singleResult(jdbc.query(sql, parameters::bind, (row, number) -> row.getString(1)));
	}

	private String updateStatement() {
		return "UPDATE " + this.table + " SET STATE_VERSION = ?, STATE = ?, BOOK = ?, REVISION = ?, UPDATED_AT = ? "
				+ "WHERE PROCESS_ID = ? AND HUB_ID = ? AND PHASE = " + JdbcProcessStore.RUNNING
				+ " AND EPOCH = ? AND REVISION BETWEEN ? AND ?";
	}

	private static @Nullable Object[] arguments(String hub, StateSave save, long now, long lowest, long highest) {
		return new @Nullable Object[] { save.state().version(), save.state().state(), save.state().calls(),
				save.revision(), now, save.id(), hub, save.epoch(), lowest, highest };
	}

	/**
	 * The columns of a process row.
	 *
	 * @param revision the revision of the state, negated if it was saved under an earlier
	 * epoch
	 */
	record Row(int phase, long incarnation, long epoch, long revision, StoredState state) {

		boolean accepts(StateSave save) {
			return this.phase == JdbcProcessStore.RUNNING && this.epoch == save.epoch() && this.revision >= save.base();
		}

		EntryVersion version() {
			EntryVersion.Status status = switch (this.phase) {
				case JdbcProcessStore.RUNNING -> EntryVersion.Status.RUNNING;
				case JdbcProcessStore.PASSIVATED -> EntryVersion.Status.PASSIVATED;
				default -> EntryVersion.Status.REMOVED;
			};
			return new EntryVersion(status, this.epoch, this.revision);
		}

	}

}
