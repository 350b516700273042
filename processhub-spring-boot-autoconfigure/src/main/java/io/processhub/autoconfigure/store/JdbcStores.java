/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure.store;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Clock;
import java.util.List;
import java.util.regex.Pattern;

import javax.sql.DataSource;

import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.jdbc.EmbeddedDatabaseConnection;
import org.springframework.dao.DataAccessException;
import org.springframework.dao.PermissionDeniedDataAccessException;
import org.springframework.jdbc.BadSqlGrammarException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.init.ScriptException;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

import io.processhub.autoconfigure.StoreProperties;
import io.processhub.autoconfigure.bind.InvalidHubPropertyException;
import io.processhub.logging.ErrorText;
import io.processhub.logging.StartupWatchdog;
import io.processhub.store.jdbc.JdbcProcessStore;

/**
 * Creates the {@link JdbcProcessStore} after checking that the database and its tables
 * are usable.
 */
final class JdbcStores {

	private static final Log logger = LogFactory.getLog(JdbcStores.class);

	private static final String INITIALIZE = "processhub.store.jdbc.initialize-schema";

	private static final String PREFIX = "processhub.store.jdbc.table-prefix";

	/**
	 * Matches table names that either need no quoting or are already quoted.
	 */
	private static final Pattern NAME = Pattern.compile("[\\w.$]+|.*[\"`].*");

	private static final List<String> SUPPORTED = List.of("PostgreSQL", "MariaDB", "MySQL", "H2");

	private static final String SCRIPTS = "The script for your database is in io/processhub/store/jdbc of the "
			+ "ProcessHub jar.";

	private static final String JOURNAL_SCRIPT = "classpath:io/processhub/store/jdbc/journal-@@platform@@.sql";

	private JdbcStores() {
	}

	/**
	 * Fail with a clear message if the database is unreachable. Called before any
	 * statement is executed.
	 */
	static void checkReachable(DataSource dataSource) {
		try (Connection connection = dataSource.getConnection()) {
			logger.debug("The process store is in " + connection.getMetaData().getURL());
		}
		catch (SQLException | RuntimeException ex) {
			throw new InvalidHubPropertyException("spring.datasource.url",
					"The database of the process store cannot be reached: %s".formatted(ErrorText.rootMessage(ex)),
					"Start the database, or check the properties that begin with 'spring.datasource', and start again.",
					ex);
		}
	}

	/**
	 * Attribute a failed setup to the database if that is not a supported one. Such a
	 * database is not refused in advance, because the application may provide a schema
	 * for it.
	 */
	static void checkSupported(JdbcTemplate jdbc, RuntimeException failure) {
		String product = jdbc.execute((Connection connection) -> connection.getMetaData().getDatabaseProductName());
		if (!SUPPORTED.contains(String.valueOf(product))) {
			throw new InvalidHubPropertyException("processhub.store.type",
					"The process store does not support the database %s, and could not be set up in it: %s"
						.formatted(product, ErrorText.rootMessage(failure)),
					"Use one of %s. For tests and development, set 'processhub.store.type' to 'memory'."
						.formatted(String.join(", ", SUPPORTED)),
					failure);
		}
	}

	static JdbcProcessStore create(DataSource applicationDataSource, DataSource connections, ProcessStoreSchema schema,
			StoreProperties.Jdbc properties, @Nullable String application, Clock clock) {
		DataSource dataSource = PrimaryDataSource.of(applicationDataSource);
		JdbcTemplate jdbc = new JdbcTemplate(dataSource);
		String table = properties.tablePrefix() + "PROCESS";
		if (dataSource != applicationDataSource) {
			checkRouting(dataSource, table);
		}
		checkProcessTable(jdbc, table, schema);
		if (application != null) {
			TableOwner.check(jdbc, new TransactionTemplate(new JdbcTransactionManager(dataSource)), table, application,
					clock);
		}
		if (EmbeddedDatabaseConnection.isEmbedded(dataSource)) {
			logger.warn("The process store is a database in the memory of this node: its processes and states end with "
					+ "it, and other nodes do not see them. That is for tests only; otherwise set 'spring.datasource.url'");
		}
		H2WriteDelay.disable(dataSource);
		String prefix = QualifiedPrefix.of(jdbc, properties.tablePrefix());
		return new JdbcProcessStore(connections, applicationDataSource, prefix, clock,
				checkMessageTable(dataSource, properties), () -> requireJournalTable(dataSource, properties, prefix));
	}

	private static void requireJournalTable(DataSource dataSource, StoreProperties.Jdbc properties, String prefix) {
		StartupWatchdog.call("the database, to check the journal table", () -> {
			new OptionalTables(dataSource, properties, JOURNAL_SCRIPT).require(prefix + "JOURNAL",
					"ID, HUB_ID, PROCESS_ID, RECORDED_AT, EXPIRES_AT, BODY", "EXPIRES_AT", "@HubProcess(journal)");
			return true;
		});
	}

	private static void checkProcessTable(JdbcTemplate jdbc, String table, ProcessStoreSchema schema) {
		if (probe(jdbc, table) == null) {
			return;
		}
		// The second run of the scripts succeeds if the first one met a temporary failure
		ScriptException failure = schema.diagnoseFailure();
		DataAccessException error = probe(jdbc, table);
		if (error != null) {
			checkSupported(jdbc, (failure != null) ? failure : error);
			throw unusable(table, error, failure);
		}
	}

	/**
	 * Query the process table.
	 * @return the error if the table is missing or access is denied, otherwise
	 * {@code null}
	 * @throws InvalidHubPropertyException if the query fails for another reason
	 */
	private static @Nullable DataAccessException probe(JdbcTemplate jdbc, String table) {
		try {
			jdbc.queryForList("SELECT PROCESS_ID FROM " + table + " WHERE 1 = 0");
			return null;
		}
		catch (BadSqlGrammarException | PermissionDeniedDataAccessException ex) {
			return ex;
		}
		catch (DataAccessException ex) {
			throw new InvalidHubPropertyException("spring.datasource.url",
					"The database of the process store has failed to query the table %s: %s".formatted(table,
							ErrorText.rootMessage(ex)),
					"Check the database and the properties that begin with 'spring.datasource', and start again.", ex);
		}
	}

	private static void checkRouting(DataSource primary, String table) {
		try (Connection connection = primary.getConnection()) {
			WritableConnections.verify(connection, table);
		}
		catch (SQLException ex) {
			throw new InvalidHubPropertyException("processhub.store.type",
					"The process store cannot write to the database that the routing DataSource chooses for a read-write transaction: "
							+ ErrorText.rootMessage(ex),
					"Route read-write transactions to the primary database on all threads, also when no lookup key has been set.",
					ex);
		}
	}

	/**
	 * Return the reason why durable messages are unavailable, or {@code null} if the
	 * message table is readable. A missing table does not fail startup, because the
	 * application may not use durable messages.
	 */
	private static @Nullable String checkMessageTable(DataSource dataSource, StoreProperties.Jdbc properties) {
		String table = properties.tablePrefix() + "MESSAGE";
		try {
			new JdbcTemplate(dataSource).queryForList("SELECT ID, MESSAGE_KEY FROM " + table + " WHERE 1 = 0");
			return null;
		}
		catch (BadSqlGrammarException ex) {
			String reason = ("The table %s is missing, or cannot be read. Create it with the script %s, or set '%s' to "
					+ "'always', and start again. The database says: %s")
				.formatted(table, ProcessStoreSchema.messagesScript(dataSource, properties), INITIALIZE,
						ErrorText.rootMessage(ex).lines().findFirst().orElse(""));
			logger.warn("This node can neither send nor handle durable messages. " + reason);
			return reason;
		}
	}

	private static InvalidHubPropertyException unusable(String table, DataAccessException error,
			@Nullable ScriptException failure) {
		if (!NAME.matcher(table).matches()) {
			return new InvalidHubPropertyException(PREFIX,
					"The database does not take %s as the name of a table: %s".formatted(table,
							ErrorText.rootMessage(error)),
					"Use only letters, digits and underscores in '%s'.".formatted(PREFIX), error);
		}
		if (failure != null) {
			return new InvalidHubPropertyException(INITIALIZE,
					"The table %s of the process store cannot be created: %s".formatted(table,
							ErrorText.rootMessage(failure)),
					"Let the database user do that, or create the table with Flyway or Liquibase. " + SCRIPTS, failure);
		}
		return new InvalidHubPropertyException(INITIALIZE,
				"The table %s of the process store is missing, or cannot be read: %s".formatted(table,
						ErrorText.rootMessage(error)),
				("Set '%s' to 'always', or create the table with Flyway or Liquibase. %s If it is there, let the "
						+ "database user read and change it.")
					.formatted(INITIALIZE, SCRIPTS),
				error);
	}

}
