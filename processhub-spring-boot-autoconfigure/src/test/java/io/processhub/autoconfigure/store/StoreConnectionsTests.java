/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure.store;

import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

import javax.sql.DataSource;

import com.zaxxer.hikari.HikariDataSource;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import org.springframework.jdbc.datasource.DelegatingDataSource;

import io.processhub.store.TakeCause;
import io.processhub.store.TakeRequest;
import io.processhub.store.TakeResult;
import io.processhub.store.jdbc.JdbcProcessStore;
import io.processhub.testing.DatabaseServer;
import io.processhub.testing.TcpProxy;
import io.processhub.testing.TcpProxy.Trouble;
import io.processhub.testing.TestTables;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.AdditionalAnswers.delegatesTo;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyInt;
import static org.mockito.BDDMockito.given;
import static org.mockito.BDDMockito.willAnswer;
import static org.mockito.BDDMockito.willThrow;
import static org.mockito.Mockito.mock;

/**
 * Tests for {@link StoreConnections}.
 */
@Tag("slow")
class StoreConnectionsTests {

	private static final Duration LONG = Duration.ofSeconds(30);

	private static final Duration CONNECTING = Duration.ofSeconds(3);

	private static final String TABLE = "PROCESSHUB_PROCESS";

	@ParameterizedTest
	@EnumSource
	@Tag("database")
	void connectionsThatGoSilentAreReplaced(Server kind) throws IOException {
		try (DatabaseServer server = kind.start.get()) {
			int port = server.port();
			try (TcpProxy proxy = new TcpProxy(port); HikariDataSource application = new HikariDataSource()) {
				application.setConnectionTimeout(CONNECTING.toMillis());
				application.setJdbcUrl(server.url().replace(":" + port, ":" + proxy.port()));
				try (StoreConnections connections = StoreConnections.to(application, TABLE, Duration.ofSeconds(1))) {
					TestTables.create(application);
					DataSource silenced = beforeCommit(connections.dataSource(), () -> proxy.have(Trouble.SILENCE));
					assertThat(CompletableFuture.runAsync(() -> take(silenced, 2))).failsWithin(LONG);
					// Tries to connect
					assertThat(CompletableFuture.runAsync(() -> take(connections.dataSource(), 2))).failsWithin(LONG);
					proxy.have(Trouble.NONE);
					// A lower epoch gets the row only if the transaction has left neither
					// a row nor a lock. Unlike created(), that result survives a retry
					// after a slow commit
					Awaitility.await()
						.atMost(LONG)
						.ignoreExceptions()
						.until(() -> take(connections.dataSource(), 1).state() != null);
				}
			}
		}
	}

	private static TakeResult take(DataSource connections, long epoch) {
		TakeRequest request = new TakeRequest("locked", 1, 1, epoch, "node", new byte[0], TakeCause.STARTED);
		// Without an unusual request, PostgreSQL would need no separate commit
		TakeRequest missing = new TakeRequest("missing", 1, 1, 1, "node", new byte[0], TakeCause.WOKEN);
		return new JdbcProcessStore(connections, "PROCESSHUB_", Clock.systemUTC())
			.take("hub", List.of(request, missing))
			.get(0);
	}

	private static DataSource beforeCommit(DataSource target, Runnable action) {
		return new DelegatingDataSource(target) {

			@Override
			public Connection getConnection() throws SQLException {
				Connection actual = super.getConnection();
				Connection connection = mock(Connection.class, delegatesTo(actual));
				willAnswer((invocation) -> {
					action.run();
					actual.commit();
					return null;
				}).given(connection).commit();
				return connection;
			}

		};
	}

	@Test
	void connectionsMayHaveNoLimit() throws IOException, SQLException {
		Connection connection = mock(Connection.class);
		given(connection.isValid(anyInt())).willReturn(true);
		willThrow(new SQLException("Unknown method")).given(connection).setNetworkTimeout(any(), anyInt());
		borrow(connection, StoreConnections.SIZE + 1);
	}

	/**
	 * Without a level of its own, a pool whose first connection was lost asks for this
	 * one.
	 */
	@Test
	void firstConnectionMayBeLost() throws IOException, SQLException {
		Connection connection = mock(Connection.class);
		given(connection.isValid(anyInt())).willReturn(true);
		given(connection.getTransactionIsolation()).willThrow(new SQLException("lost", "08006"));
		willThrow(new SQLException("Not supported")).given(connection).setTransactionIsolation(-1);
		borrow(connection, 1);
	}

	/**
	 * Take a connection of the store and give it back, some times.
	 */
	private static void borrow(Connection connection, int times) throws IOException, SQLException {
		given(connection.getMetaData()).willReturn(mock());
		given(connection.createStatement()).willReturn(mock());
		DataSource driver = mock(DataSource.class);
		given(driver.getConnection()).willReturn(connection);
		try (HikariDataSource application = new HikariDataSource()) {
			application.setDataSource(driver);
			application.setConnectionTimeout(LONG.toMillis());
			try (StoreConnections connections = StoreConnections.to(application, TABLE)) {
				for (int i = 0; i < times; i++) {
					connections.dataSource().getConnection().close();
				}
			}
		}
	}

	enum Server {

		POSTGRESQL(DatabaseServer::postgresql), MARIADB(() -> DatabaseServer.mariadb("")), MYSQL(DatabaseServer::mysql);

		private final Supplier<DatabaseServer> start;

		Server(Supplier<DatabaseServer> start) {
			this.start = start;
		}

	}

}
