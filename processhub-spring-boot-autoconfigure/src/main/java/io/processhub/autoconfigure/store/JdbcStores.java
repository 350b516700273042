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

	static final List<String> SUPPORTED = List.of("PostgreSQL", "MariaDB", "MySQL", "H2");

	private JdbcStores() {
	}

	/**
	 * Fail with a clear message if the database is unreachable.
	 */
	static void checkReachable(DataSource dataSource) {
		try (Connection connection = dataSource.getConnection()) {
			logger.debug("The process store is in " + connection.getMetaData().getURL());
		}
		catch (SQLException | RuntimeException ex) {
			throw unreachable(ex);
		}
	}

	static InvalidHubPropertyException unreachable(Exception cause) {
		return new InvalidHubPropertyException("spring.datasource.url",
				"The database of the process store cannot be reached: %s".formatted(ErrorText.rootMessage(cause)),
				"Start the database, or check the properties that begin with 'spring.datasource', and start again. "
						+ "Tests without a database can set 'processhub.store.type' to 'memory'.",
				cause);
	}

	/**
	 * Attribute a failed setup to the database if that is not a supported one. Such a
	 * database is not refused in advance, because the application may provide a schema
	 * for it.
	 */
	private static void checkSupported(JdbcTemplate jdbc, RuntimeException failure) {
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

	static JdbcProcessStore create(DataSource applicationDataSource, DataSource connections,
			StoreProperties.Jdbc properties, @Nullable String application, Clock clock) {
		DataSource dataSource = PrimaryDataSource.of(applicationDataSource);
		JdbcTemplate jdbc = new JdbcTemplate(dataSource);
		String table = properties.tablePrefix() + "PROCESS";
		if (dataSource != applicationDataSource) {
			checkRouting(dataSource, table);
		}
		requireProcessTable(dataSource, properties);
		if (application != null) {
			TableOwner.check(jdbc, new TransactionTemplate(new JdbcTransactionManager(dataSource)), table, application,
					clock);
		}
		H2WriteDelay.disable(dataSource);
		String prefix = QualifiedPrefix.of(jdbc, properties.tablePrefix());
		return new JdbcProcessStore(connections, applicationDataSource, prefix, clock,
				checkMessageTable(dataSource, properties), () -> requireJournalTable(dataSource, properties, prefix));
	}

	private static void requireJournalTable(DataSource dataSource, StoreProperties.Jdbc properties, String prefix) {
		StartupWatchdog.call("the database, to check the journal table", () -> {
			new OptionalTables(dataSource, properties, "journal").require(prefix + "JOURNAL",
					"ID, HUB_ID, PROCESS_ID, RECORDED_AT, EXPIRES_AT, BODY", "PROCESS_ID", "EXPIRES_AT",
					"@HubProcess(journal)");
			return true;
		});
	}

	private static void requireProcessTable(DataSource dataSource, StoreProperties.Jdbc properties) {
		JdbcTemplate jdbc = new JdbcTemplate(dataSource);
		String table = properties.tablePrefix() + "PROCESS";
		if (probe(jdbc, table) == null) {
			return;
		}
		String script;
		ScriptException failure;
		try {
			script = ProcessStoreSchema.resolve(dataSource, properties, properties.schema());
			failure = new ProcessStoreSchema(dataSource, properties, script)
				.createUnless(() -> probe(jdbc, table) == null);
		}
		catch (IllegalStateException ex) {
			checkSupported(jdbc, ex);
			throw ex;
		}
		DataAccessException error = probe(jdbc, table);
		if (error != null) {
			checkSupported(jdbc, (failure != null) ? failure : error);
			throw unusable(table, error, failure,
					"the scripts %s, %s and %s".formatted(script,
							ProcessStoreSchema.script(dataSource, properties, "messages"),
							ProcessStoreSchema.script(dataSource, properties, "cluster")));
		}
	}

	/**
	 * Query the process table or the message table.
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
	 * message table is readable. An application that creates the tables itself may leave
	 * this one out, because it may not use durable messages.
	 */
	private static @Nullable String checkMessageTable(DataSource dataSource, StoreProperties.Jdbc properties) {
		JdbcTemplate jdbc = new JdbcTemplate(dataSource);
		String table = properties.tablePrefix() + "MESSAGE";
		String script = ProcessStoreSchema.script(dataSource, properties, "messages");
		ScriptException failure = new ProcessStoreSchema(dataSource, properties, "optional:" + script)
			.createUnless(() -> probe(jdbc, table) == null);
		DataAccessException error = probe(jdbc, table);
		if (error == null) {
			return null;
		}
		if (failure != null) {
			throw unusable(table, error, failure, "the script " + script);
		}
		String reason = ("The table %s is missing, or cannot be read. Create it with the script %s, or set '%s' to "
				+ "'always', and start again. The database says: %s")
			.formatted(table, script, INITIALIZE, ErrorText.rootMessage(error).lines().findFirst().orElse(""));
		logger.warn("This node can neither send nor handle durable messages. " + reason);
		return reason;
	}

	private static InvalidHubPropertyException unusable(String table, DataAccessException error,
			@Nullable ScriptException failure, String scripts) {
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
					"Let the database user create tables, or run %s, for example in Flyway or Liquibase."
						.formatted(scripts),
					failure);
		}
		return new InvalidHubPropertyException(INITIALIZE,
				"The table %s of the process store is missing, or cannot be read: %s".formatted(table,
						ErrorText.rootMessage(error)),
				("Set '%s' to 'always', or run %s, for example in Flyway or Liquibase. If the table exists, let the "
						+ "database user read and change it.")
					.formatted(INITIALIZE, scripts),
				error);
	}

}
