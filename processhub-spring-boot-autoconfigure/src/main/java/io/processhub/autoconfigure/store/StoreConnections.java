/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure.store;

import java.io.Closeable;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;

import javax.sql.DataSource;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariConfigMXBean;
import com.zaxxer.hikari.HikariCredentialsProvider;
import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.SQLExceptionOverride;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.jdbc.DataSourceUnwrapper;
import org.springframework.boot.jdbc.DatabaseDriver;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.util.ClassUtils;

/**
 * The connections of the store. Threads of the application that have a transaction open
 * may wait for a process whose state is to be saved: if they had all connections, none of
 * them could go on. So the store has a pool of its own, like that of the application.
 */
final class StoreConnections implements Closeable {

	private static final Log logger = LogFactory.getLog(StoreConnections.class);

	/**
	 * As many as there are threads that ask the store.
	 */
	static final int SIZE = 4;

	/**
	 * How long the database may be silent while it is asked for something. A connection
	 * that a firewall has forgotten would be silent for ever.
	 */
	private static final Duration SILENCE = Duration.ofSeconds(10);

	/**
	 * How long it may take to find out whether a connection still works.
	 */
	private static final Duration VALIDATION = Duration.ofSeconds(2);

	private static final boolean HIKARI = ClassUtils.isPresent("com.zaxxer.hikari.HikariDataSource",
			StoreConnections.class.getClassLoader());

	private final DataSource dataSource;

	private final @Nullable Closeable pool;

	private StoreConnections(DataSource dataSource, @Nullable Closeable pool) {
		this.dataSource = dataSource;
		this.pool = pool;
	}

	/**
	 * Return connections to the database of the application. Where its pool is of a kind
	 * that cannot be made again, they come from there.
	 * @param table the table of processes
	 */
	static StoreConnections to(DataSource application, String table) {
		return to(application, table, SILENCE);
	}

	static StoreConnections to(DataSource application, String table, Duration silence) {
		HikariDataSource pool = HIKARI ? Pools.like(application, silence) : null;
		return (pool != null) ? new StoreConnections(new WritableConnections(new Watched(pool, silence), table), pool)
				: new StoreConnections(application, null);
	}

	DataSource dataSource() {
		return this.dataSource;
	}

	@Override
	public void close() throws IOException {
		if (this.pool != null) {
			this.pool.close();
		}
	}

	/**
	 * Connections that fail when the database is silent for too long, unless the
	 * application has set a limit of its own.
	 */
	private static final class Watched extends DelegatingDataSource {

		private final int millis;

		Watched(DataSource pool, Duration silence) {
			super(pool);
			this.millis = (int) silence.toMillis();
		}

		@Override
		public Connection getConnection() throws SQLException {
			Connection connection = super.getConnection();
			try {
				if (connection.getNetworkTimeout() == 0) {
					connection.setNetworkTimeout(Runnable::run, this.millis);
				}
			}
			catch (SQLException ex) {
				// Then there is none, or the connection is of no use, as its pool will
				// learn
			}
			return connection;
		}

	}

	/**
	 * Only used where HikariCP is there.
	 */
	private static final class Pools {

		private Pools() {
		}

		static @Nullable HikariDataSource like(DataSource application, Duration silence) {
			HikariDataSource current = PrimaryDataSource.inReadWriteTransaction(
					() -> DataSourceUnwrapper.unwrap(application, HikariConfigMXBean.class, HikariDataSource.class));
			if (current == null || current.getClass() != HikariDataSource.class) {
				return null;
			}
			HikariConfig config = new HikariConfig();
			current.copyStateTo(config);
			HikariCredentialsProvider provider = current.getCredentialsProvider();
			// They may be changed while the application runs
			config.setCredentialsProvider((provider != null) ? provider : current::getCredentials);
			config.setPoolName("processhub-store");
			config.setMaximumPoolSize(SIZE);
			config.setMinimumIdle(0);
			config.setIdleTimeout(Duration.ofMinutes(1).toMillis());
			config.setValidationTimeout(Math.min(config.getValidationTimeout(), VALIDATION.toMillis()));
			config.setTransactionIsolation(String.valueOf(isolation(current)));
			// A transaction that a test query has begun cannot change its isolation
			config.setIsolateInternalQueries(true);
			config.setExceptionOverride(evictingReadOnly(current.getExceptionOverride()));
			SilenceLimits.set(config, Math.max(1, silence.toSeconds()));
			// A database that is away is no reason not to start
			config.setInitializationFailTimeout(-1);
			return new HikariDataSource(config);
		}

		/**
		 * Return the isolation level for the pool. Without one, the pool asks its first
		 * connection, and never works if that is lost. On PostgreSQL it is the level that
		 * the application has anyway, because a pooler would pass any other on to the
		 * application.
		 */
		private static int isolation(DataSource application) {
			try (Connection connection = application.getConnection()) {
				if (DatabaseDriver
					.fromProductName(connection.getMetaData().getDatabaseProductName()) == DatabaseDriver.POSTGRESQL) {
					return connection.getTransactionIsolation();
				}
			}
			catch (SQLException ex) {
				logger.debug("The isolation level of the application is unknown", ex);
			}
			return Connection.TRANSACTION_READ_COMMITTED;
		}

		/**
		 * Evict connections to a server that has become read-only. They stay valid, so
		 * the pool would keep them after a failover has pointed the address at another
		 * server.
		 */
		private static SQLExceptionOverride evictingReadOnly(@Nullable SQLExceptionOverride ofApplication) {
			return new SQLExceptionOverride() {

				@java.lang.Override
				public Override adjudicate(SQLException ex) {
					if (WritableConnections.isReadOnlyError(ex)) {
						return Override.MUST_EVICT;
					}
					return (ofApplication != null) ? ofApplication.adjudicate(ex) : Override.CONTINUE_EVICT;
				}

			};
		}

	}

}
