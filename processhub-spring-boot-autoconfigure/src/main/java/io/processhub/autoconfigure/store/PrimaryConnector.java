/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure.store;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Map;
import java.util.Properties;

import javax.sql.DataSource;

import com.zaxxer.hikari.HikariCredentialsProvider;
import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.pool.HikariPool;
import com.zaxxer.hikari.util.Credentials;
import com.zaxxer.hikari.util.DriverDataSource;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.jdbc.DatabaseDriver;
import org.springframework.jdbc.core.JdbcTemplate;

/**
 * Opens connections to the primary database. With HikariCP, the connections bypass the
 * application's pool but have its URL, credentials and initialization SQL. Any other data
 * source provides the connections itself.
 */
final class PrimaryConnector implements DedicatedConnection.Connector {

	private final DataSource application;

	private final String table;

	private final @Nullable HikariDriver driver;

	/**
	 * Create a connector.
	 * @param table a table with heartbeats that the connections must be able to change
	 */
	PrimaryConnector(DataSource application, String table) {
		this.application = application;
		this.table = table;
		HikariDataSource pool = StoreConnections.HIKARI ? StoreConnections.HikariPools.find(application) : null;
		this.driver = (pool != null) ? new HikariDriver(pool) : null;
	}

	@Override
	public Connection connect() throws SQLException {
		return (this.driver != null) ? this.driver.connect() : this.application.getConnection();
	}

	@Override
	public void prepare(JdbcTemplate jdbc) {
		if (this.driver != null) {
			this.driver.initialize(jdbc);
		}
		// A standby rejects this statement, but would answer queries with stale rows. No
		// cluster has an empty name, and sql_safe_updates requires a condition on a key
		jdbc.update("UPDATE " + this.table + " SET HEARTBEAT_AT = 0 WHERE CLUSTER_NAME = ''");
	}

	/**
	 * The driver behind a Hikari pool. This is a separate class so that it is loaded only
	 * if HikariCP is on the classpath.
	 */
	private static final class HikariDriver {

		private final HikariDataSource pool;

		private final DataSource target;

		HikariDriver(HikariDataSource pool) {
			this.pool = pool;
			boolean usesUrl = pool.getJdbcUrl() != null && pool.getDataSource() == null
					&& pool.getDataSourceClassName() == null;
			this.target = usesUrl
					? new DriverDataSource(pool.getJdbcUrl(), pool.getDriverClassName(), withTimeouts(pool), null, null)
					: ((HikariPool) pool.getHikariPoolMXBean()).getUnwrappedDataSource();
		}

		/**
		 * Limit the time to connect, which the network timeout does not cover. The
		 * application's own limits take precedence.
		 */
		private static Properties withTimeouts(HikariDataSource pool) {
			Properties properties = new Properties();
			properties.putAll(switch (DatabaseDriver.fromJdbcUrl(pool.getJdbcUrl())) {
				case POSTGRESQL -> Map.of("connectTimeout", "3", "socketTimeout", "5", "cancelSignalTimeout", "1");
				case MARIADB, MYSQL -> Map.of("connectTimeout", "5000", "socketTimeout", "5000");
				default -> Map.<String, String>of();
			});
			properties.keySet().removeIf((name) -> pool.getJdbcUrl().contains(name + "="));
			properties.putAll(pool.getDataSourceProperties());
			return properties;
		}

		Connection connect() throws SQLException {
			// The application may rotate its credentials at run time
			HikariCredentialsProvider provider = this.pool.getCredentialsProvider();
			Credentials credentials = (provider != null) ? provider.getCredentials() : this.pool.getCredentials();
			return (credentials.getUsername() != null || this.target instanceof DriverDataSource)
					? this.target.getConnection(credentials.getUsername(), credentials.getPassword())
					: this.target.getConnection();
		}

		void initialize(JdbcTemplate jdbc) {
			jdbc.execute((Connection connection) -> {
				if (this.pool.getCatalog() != null) {
					connection.setCatalog(this.pool.getCatalog());
				}
				if (this.pool.getSchema() != null) {
					connection.setSchema(this.pool.getSchema());
				}
				return connection;
			});
			if (this.pool.getConnectionInitSql() != null) {
				jdbc.execute(this.pool.getConnectionInitSql());
			}
		}

	}

}
