/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.comparison;

import java.util.List;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

import io.processhub.testing.DatabaseServer;

/**
 * The server of a comparison, and its statistics. Each contender has its own database and
 * user, so that the queries of the benchmark itself are not counted.
 */
final class Postgresql implements AutoCloseable {

	/**
	 * The settings prevent checkpoints, whose page images would be charged to the next
	 * turn.
	 */
	private static final List<String> SETTINGS = List.of("shared_preload_libraries = pg_stat_statements",
			"shared_buffers = '1GB'", "max_connections = 300", "checkpoint_timeout = '1d'", "max_wal_size = '16GB'");

	private final DatabaseServer server = DatabaseServer.postgresql();

	private final SingleConnectionDataSource connection = new SingleConnectionDataSource(this.server.url(), true);

	private final JdbcTemplate jdbc = new JdbcTemplate(this.connection);

	Postgresql() {
		SETTINGS.forEach((setting) -> this.jdbc.execute("ALTER SYSTEM SET " + setting));
		this.jdbc.execute("CREATE EXTENSION pg_stat_statements");
		this.connection.resetConnection();
		this.server.kill();
		this.server.restart();
	}

	/**
	 * Create a user and a database with the same name.
	 * @return the URL, without a user
	 */
	String createDatabase(String name) {
		this.jdbc.execute("CREATE USER " + name);
		this.jdbc.execute("CREATE DATABASE %1$s OWNER %1$s".formatted(name));
		return "jdbc:postgresql://127.0.0.1:%d/%s?sslmode=disable".formatted(this.server.port(), name);
	}

	/**
	 * Return a number that grows by one with each transaction that writes.
	 */
	long transactions() {
		return this.jdbc.queryForObject("SELECT pg_snapshot_xmax(pg_current_snapshot())::text::bigint", Long.class);
	}

	void resetStatements() {
		this.jdbc.execute("SELECT pg_stat_statements_reset()");
	}

	List<Sample.SqlUsage> statements(String user) {
		return this.jdbc.query("""
				SELECT query, calls, shared_blks_hit + shared_blks_read, wal_bytes FROM pg_stat_statements
				WHERE userid = ?::regrole AND query !~* '^(BEGIN|COMMIT|ROLLBACK)' ORDER BY total_exec_time DESC""",
				(row, number) -> new Sample.SqlUsage(row.getString(1), row.getLong(2), row.getLong(3), row.getLong(4)),
				user);
	}

	String version() {
		return this.jdbc.queryForObject("SHOW server_version", String.class);
	}

	@Override
	public void close() {
		this.connection.destroy();
		// An orderly shutdown would write all buffers to files that are about to be
		// deleted
		this.server.kill();
		this.server.close();
	}

}
