/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure.store;

import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.SQLException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import javax.sql.DataSource;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.support.ScopeNotActiveException;

import io.processhub.autoconfigure.StoreDatabase;
import io.processhub.autoconfigure.StoreDatabase.Location;
import io.processhub.autoconfigure.StoreDatabase.Unusable;
import io.processhub.autoconfigure.StoreDatabase.Usable;
import io.processhub.logging.ErrorText;
import io.processhub.logging.StartupWatchdog;

/**
 * Finds out whether the store can use the application's {@link DataSource}.
 */
final class DatabaseInspector {

	/**
	 * Matches the URL of an H2 database that this JVM opens itself. Group 1 is present if
	 * the database is in memory.
	 */
	private static final Pattern EMBEDDED = Pattern.compile(":h2:(?!tcp:|ssl:)(mem:)?");

	private DatabaseInspector() {
	}

	/**
	 * Inspect the data source that the application would inject.
	 * @param requested whether the application has asked for the JDBC store. A read-only
	 * connection is then left to fail with the error of the database
	 */
	static StoreDatabase inspect(ObjectProvider<DataSource> dataSources, boolean requested) {
		DataSource application = dataSources.getIfUnique();
		if (application == null) {
			return dataSources.stream(ObjectProvider.UNFILTERED).findAny().isPresent()
					? new Unusable("none of the application's DataSource beans is the primary one",
							"Mark the DataSource for the store with @Primary.")
					: new Unusable("the application has no DataSource", "Set 'spring.datasource.url'.");
		}
		// The step runs on another thread, which must not create beans
		return StartupWatchdog.call("a connection to the database of the process store",
				() -> connect(application, requested));
	}

	private static StoreDatabase connect(DataSource application, boolean requested) {
		DataSource primary = PrimaryDataSource.of(application);
		try (Connection connection = primary.getConnection()) {
			return inspect(connection, requested);
		}
		catch (SQLException | RuntimeException ex) {
			if (primary != application
					&& (ex instanceof IllegalStateException || ex instanceof ScopeNotActiveException)) {
				return new Unusable(
						"the routing DataSource chooses no database (%s)".formatted(ErrorText.rootMessage(ex)),
						"Give it a default target.");
			}
			throw JdbcStores.unreachable(ex);
		}
	}

	private static StoreDatabase inspect(Connection connection, boolean requested) throws SQLException {
		DatabaseMetaData database = connection.getMetaData();
		String product = database.getDatabaseProductName();
		if (!JdbcStores.SUPPORTED.contains(product)) {
			return new Unusable("the store does not support " + product,
					"Use one of %s.".formatted(String.join(", ", JdbcStores.SUPPORTED)));
		}
		if (!requested && connection.isReadOnly()) {
			return new Unusable("the connections of the DataSource are read-only",
					"Make a writable DataSource the primary one.");
		}
		Matcher embedded = EMBEDDED.matcher(String.valueOf(database.getURL()));
		if (!embedded.find()) {
			return new Usable(product, Location.SERVER);
		}
		return new Usable(product, (embedded.group(1) != null) ? Location.MEMORY : Location.FILE);
	}

}
