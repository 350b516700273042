/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.testing.transaction;

import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

import io.processhub.testing.DatabaseServer;

/**
 * The database servers that the tests of one JVM share. Each starts on first use and
 * stops with the JVM.
 */
enum SharedServer {

	POSTGRESQL, PGBOUNCER, MARIADB, MYSQL;

	private static final Map<SharedServer, DatabaseServer> running = new EnumMap<>(SharedServer.class);

	private static final AtomicInteger databases = new AtomicInteger();

	static {
		Runtime.getRuntime().addShutdownHook(new Thread(SharedServer::stopAll));
	}

	/**
	 * Create an empty database, and return its URL.
	 */
	String createDatabase() {
		String url = server(this).url();
		String name = "test" + databases.incrementAndGet();
		new JdbcTemplate(new DriverManagerDataSource(url)).execute("CREATE DATABASE " + name);
		return url.replaceFirst("/\\w+\\?", "/" + name + "?");
	}

	private static synchronized DatabaseServer server(SharedServer kind) {
		DatabaseServer server = running.get(kind);
		if (server == null) {
			server = switch (kind) {
				case POSTGRESQL -> DatabaseServer.postgresql();
				case PGBOUNCER -> server(POSTGRESQL).pgbouncer("server_idle_timeout=5");
				case MARIADB -> DatabaseServer.mariadb("useBulkStmts=true", "--innodb-snapshot-isolation=ON");
				case MYSQL -> DatabaseServer.mysql();
			};
			running.put(kind, server);
		}
		return server;
	}

	private static synchronized void stopAll() {
		// PostgreSQL waits for the connections of PgBouncer
		Stream.of(PGBOUNCER, POSTGRESQL, MARIADB, MYSQL)
			.map(running::get)
			.filter(Objects::nonNull)
			.forEach(DatabaseServer::close);
	}

}
