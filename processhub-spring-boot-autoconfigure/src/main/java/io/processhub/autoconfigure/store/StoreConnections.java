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
 * Provides the connections of the process store from a dedicated pool that is configured
 * like the application's. Sharing a pool could deadlock: application threads could hold
 * all connections in open transactions while they wait for a process that needs a
 * connection to save its state.
 */
final class StoreConnections implements Closeable {

	private static final Log logger = LogFactory.getLog(StoreConnections.class);

	/**
	 * The pool size, which equals the number of threads that access the store.
	 */
	static final int SIZE = 4;

	/**
	 * How long to wait for the database to respond to a request. Without a timeout, a
	 * connection that a firewall has silently dropped would block forever.
	 */
	private static final Duration NETWORK_TIMEOUT = Duration.ofSeconds(10);

	/**
	 * The timeout for validating a pooled connection.
	 */
	private static final Duration VALIDATION_TIMEOUT = Duration.ofSeconds(2);

	static final boolean HIKARI = ClassUtils.isPresent("com.zaxxer.hikari.HikariDataSource",
			StoreConnections.class.getClassLoader());

	private final DataSource dataSource;

	private final @Nullable Closeable pool;

	private StoreConnections(DataSource dataSource, @Nullable Closeable pool) {
		this.dataSource = dataSource;
		this.pool = pool;
	}

	/**
	 * Create the store's connection pool as a copy of the application's pool. Only a
	 * plain {@code HikariDataSource} can be copied. With any other data source, the store
	 * shares the application's pool.
	 * @param table the name of the process table
	 */
	static StoreConnections to(DataSource application, String table) {
		return to(application, table, NETWORK_TIMEOUT);
	}

	static StoreConnections to(DataSource application, String table, Duration networkTimeout) {
		HikariDataSource pool = HIKARI ? HikariPools.copyOf(application, networkTimeout) : null;
		return (pool != null)
				? new StoreConnections(
						new WritableConnections(new NetworkTimeoutDataSource(pool, networkTimeout), table), pool)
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
	 * Sets a network timeout on each connection, unless the application has configured
	 * one.
	 */
	private static final class NetworkTimeoutDataSource extends DelegatingDataSource {

		private final int millis;

		NetworkTimeoutDataSource(DataSource pool, Duration networkTimeout) {
			super(pool);
			this.millis = (int) networkTimeout.toMillis();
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
				// Continue without a timeout. Either the driver does not support one, or
				// the connection is broken, which the pool will detect.
			}
			return connection;
		}

	}

	/**
	 * Creates the store's pool as a copy of the application's Hikari pool. This is a
	 * separate class so that it is loaded only if HikariCP is on the classpath.
	 */
	static final class HikariPools {

		private HikariPools() {
		}

		/**
		 * Return the pool of the primary database, or {@code null} if that is not a plain
		 * {@code HikariDataSource}.
		 */
		static @Nullable HikariDataSource find(DataSource application) {
			HikariDataSource current = PrimaryDataSource.inReadWriteTransaction(
					() -> DataSourceUnwrapper.unwrap(application, HikariConfigMXBean.class, HikariDataSource.class));
			return (current != null && current.getClass() == HikariDataSource.class) ? current : null;
		}

		static @Nullable HikariDataSource copyOf(DataSource application, Duration networkTimeout) {
			HikariDataSource current = find(application);
			if (current == null) {
				return null;
			}
			HikariConfig config = new HikariConfig();
			current.copyStateTo(config);
			HikariCredentialsProvider provider = current.getCredentialsProvider();
			// Read the credentials from the application's pool each time, because they
			// may be rotated at run time
			config.setCredentialsProvider((provider != null) ? provider : current::getCredentials);
			config.setPoolName("processhub-store");
			config.setMaximumPoolSize(SIZE);
			config.setMinimumIdle(0);
			config.setIdleTimeout(Duration.ofMinutes(1).toMillis());
			config.setValidationTimeout(Math.min(config.getValidationTimeout(), VALIDATION_TIMEOUT.toMillis()));
			config.setTransactionIsolation(String.valueOf(isolation(current)));
			// Make Hikari roll back after its connection test query. The query begins a
			// transaction, and the isolation level cannot be changed while that is open.
			config.setIsolateInternalQueries(true);
			config.setExceptionOverride(evictingReadOnly(current.getExceptionOverride()));
			DatabaseTimeouts.set(config, Math.max(1, networkTimeout.toSeconds()));
			H2WriteDelay.disableOnConnect(config, current);
			// Do not fail startup if the database is temporarily unavailable
			config.setInitializationFailTimeout(-1);
			return new HikariDataSource(config);
		}

		/**
		 * Return the isolation level for the store's pool: READ COMMITTED, or on
		 * PostgreSQL the level that the application uses. A connection pooler in front of
		 * PostgreSQL would leak any other level to the application's sessions.
		 * <p>
		 * The level must always be set explicitly. Otherwise Hikari reads the default
		 * level from its first connection, and never recovers if that connection is lost.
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
		 * Return an exception override that makes the pool evict a connection when its
		 * server has become read-only. Such a connection still passes validation, so the
		 * pool would otherwise keep using the former primary after a database failover.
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
