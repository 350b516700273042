/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.frozen;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Locale;
import java.util.Objects;
import java.util.zip.GZIPInputStream;

import javax.sql.DataSource;

import org.springframework.core.io.ByteArrayResource;
import org.springframework.core.io.ClassPathResource;
import org.springframework.core.io.Resource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.init.ResourceDatabasePopulator;

import io.processhub.testing.transaction.TestDatabase;
import io.processhub.testing.transaction.TransactionSetup;

/**
 * The tables that release {@code 60585d37} has left on each supported database. The files
 * are never changed.
 * <p>
 * That release made two runs of the {@link Shop} on a single node, with
 * {@code discovery: jdbc} and {@code store-quorum}. The first run ended with a shutdown.
 * The second run ended with a crash while some handlers were blocked and some requests
 * were locked, so the tables also hold short-lived rows such as unhandled outcomes,
 * watchdogs, cancellations and recorded runs. Each file has the release's own DDL, all
 * rows, and the next generated ids. The node table has the generated certificate, but not
 * its private key.
 * <p>
 * The tests do not depend on the date, because each delay and each configurable retention
 * has either ended within minutes of the crash or lasts for about a century.
 */
enum FrozenDatabase {

	H2(TransactionSetup.H2_JDBC), POSTGRESQL(TransactionSetup.POSTGRESQL_JDBC), MARIADB(TransactionSetup.MARIADB_JDBC),
	MYSQL(TransactionSetup.MYSQL_JDBC);

	private final TransactionSetup setup;

	FrozenDatabase(TransactionSetup setup) {
		this.setup = setup;
	}

	/**
	 * Load the tables into a new database. The test is skipped if the server is not
	 * installed.
	 * @param port the cluster port of the node that is going to use the database
	 */
	TestDatabase restore(int port) {
		TestDatabase database = load(new ByteArrayResource(readScript()));
		JdbcTemplate jdbc = database.jdbc();
		// The new node would otherwise probe a port that does not belong to the test
		jdbc.update("UPDATE PROCESSHUB_NODE SET ADDRESSES = ?", "127.0.0.1:" + port);
		// Bulk operations, selections and commit receipts have a fixed retention of a day
		// at most, so they get back the time that they had left at the crash
		long crashedAt = Objects
			.requireNonNull(jdbc.queryForObject("SELECT HEARTBEAT_AT FROM PROCESSHUB_NODE", Long.class));
		jdbc.update(
				"UPDATE PROCESSHUB_MESSAGE SET DUE_AT = DUE_AT + ? WHERE PROCESS_ID IN ('processhub.bulk', 'processhub.commit')",
				System.currentTimeMillis() - crashedAt);
		return database;
	}

	/**
	 * Load the tables into a new database exactly as they were frozen.
	 */
	DataSource load() {
		return load(new ByteArrayResource(readScript())).dataSource();
	}

	/**
	 * Run scripts in a new database.
	 */
	TestDatabase load(Resource... scripts) {
		TestDatabase database = this.setup.createDatabase();
		new ResourceDatabasePopulator(false, false, "UTF-8", scripts).execute(database.dataSource());
		return database;
	}

	private byte[] readScript() {
		ClassPathResource file = new ClassPathResource("60585d37-" + name().toLowerCase(Locale.ROOT) + ".sql.gz",
				FrozenDatabase.class);
		try (InputStream script = new GZIPInputStream(file.getInputStream())) {
			return script.readAllBytes();
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

}
