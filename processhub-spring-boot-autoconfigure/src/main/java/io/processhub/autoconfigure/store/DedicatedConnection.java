/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure.store;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Objects;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;

import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

import org.springframework.dao.DataAccessResourceFailureException;
import org.springframework.dao.QueryTimeoutException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.support.JdbcUtils;

import io.processhub.logging.ErrorText;
import io.processhub.store.jdbc.ReplicationWaits;
import io.processhub.work.WorkerThreads;

/**
 * A connection with threads of its own, for requests that must not wait behind other
 * work. Requests run in the order of their submission. Every statement is auto-committed,
 * so a frozen node holds no lock.
 * <p>
 * After a failure or a timeout, the next request opens another connection. A pool would
 * instead back off for several seconds after an outage.
 */
final class DedicatedConnection implements AutoCloseable {

	/**
	 * The time after which a request fails, including its wait for earlier requests.
	 */
	private static final Duration TIMEOUT = Duration.ofSeconds(3);

	/**
	 * Only one request runs at a time, but a driver may keep the thread of a request that
	 * has timed out, for example while it closes a silent TLS connection.
	 */
	private static final int THREADS = 3;

	private static final int QUEUE_CAPACITY = 256;

	/**
	 * The error code with which MariaDB reports a conflict under snapshot isolation.
	 */
	private static final int RECORD_CHANGED = 1020;

	private static final int ATTEMPTS = 10;

	private static final Log logger = LogFactory.getLog(DedicatedConnection.class);

	private final Connector connector;

	private final ReplicationWaits waits = new ReplicationWaits(InstantSource.system());

	private final ThreadPoolExecutor threads;

	private final AtomicReference<@Nullable Session> idle = new AtomicReference<>();

	private final AtomicReference<CompletableFuture<?>> lastRequest = new AtomicReference<>(
			CompletableFuture.completedFuture(null));

	DedicatedConnection(Connector connector, String threadName) {
		this.connector = connector;
		this.threads = new ThreadPoolExecutor(THREADS, THREADS, 0, TimeUnit.SECONDS,
				new ArrayBlockingQueue<>(QUEUE_CAPACITY), WorkerThreads.platform(threadName + "-"));
	}

	/**
	 * Connect in advance, and wait for as long as the driver does.
	 */
	void connect() {
		release(acquire());
	}

	/**
	 * Run a request, and wait for its result.
	 */
	<T> T call(Function<JdbcTemplate, T> request) {
		try {
			return submit(request).join();
		}
		catch (CompletionException ex) {
			throw (ex.getCause() instanceof RuntimeException cause) ? cause : ex;
		}
	}

	/**
	 * Run a request without blocking the caller. A request that times out before its turn
	 * is never sent.
	 */
	<T> CompletableFuture<T> submit(Function<JdbcTemplate, T> request) {
		CompletableFuture<T> result = new CompletableFuture<>();
		this.lastRequest.getAndSet(result).whenComplete((previous, failure) -> {
			try {
				this.threads.execute(() -> run(request, result));
			}
			catch (RejectedExecutionException ex) {
				result.completeExceptionally(
						new DataAccessResourceFailureException("The connection to the database is closed or hangs"));
			}
		});
		return result.orTimeout(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
			.exceptionallyCompose((failure) -> CompletableFuture.failedFuture(explain(failure)));
	}

	private static Throwable explain(Throwable failure) {
		return (failure instanceof TimeoutException) ? new QueryTimeoutException(
				"The database has not responded within %d seconds".formatted(TIMEOUT.toSeconds())) : failure;
	}

	private <T> void run(Function<JdbcTemplate, T> request, CompletableFuture<T> result) {
		if (result.isDone()) {
			return;
		}
		Session session = null;
		try {
			session = acquire();
			if (result.isDone()) {
				release(session);
				return;
			}
			T value = applyWithRetries(request, session.jdbc);
			release(session);
			result.complete(value);
		}
		catch (RuntimeException ex) {
			result.completeExceptionally(ex);
			close(session);
		}
	}

	private static <T> T applyWithRetries(Function<JdbcTemplate, T> request, JdbcTemplate jdbc) {
		for (int attempt = 1;; attempt++) {
			try {
				return request.apply(jdbc);
			}
			catch (RuntimeException ex) {
				if (!isSerializationFailure(ex) || attempt == ATTEMPTS) {
					throw ex;
				}
			}
		}
	}

	/**
	 * Return whether the database has rolled back a statement because of a concurrent
	 * one. Any other failed statement may have been applied, and must not be repeated.
	 */
	private static boolean isSerializationFailure(RuntimeException ex) {
		return ex.getCause() instanceof SQLException cause
				&& ("40001".equals(cause.getSQLState()) || cause.getErrorCode() == RECORD_CHANGED);
	}

	private Session acquire() {
		Session session = this.idle.getAndSet(null);
		if (session != null) {
			return session;
		}
		Connection connection = null;
		try {
			connection = this.connector.connect();
			session = new Session(connection, this.waits);
			this.connector.prepare(session.jdbc);
			return session;
		}
		catch (SQLException | RuntimeException ex) {
			close(session);
			JdbcUtils.closeConnection(connection);
			throw new DataAccessResourceFailureException(
					"Could not connect to the database: " + ErrorText.rootMessage(ex), ex);
		}
	}

	private void release(Session session) {
		close(this.idle.getAndSet(session));
		if (this.threads.isShutdown()) {
			close(this.idle.getAndSet(null));
		}
	}

	private static void close(@Nullable Session session) {
		if (session != null) {
			session.close();
		}
	}

	/**
	 * Finish the submitted requests, and close the connection.
	 */
	@Override
	public void close() {
		Objects.requireNonNull(this.lastRequest.get()).handle((result, failure) -> true).join();
		this.threads.shutdown();
		close(this.idle.getAndSet(null));
	}

	/**
	 * Opens connections.
	 */
	interface Connector {

		Connection connect() throws SQLException;

		/**
		 * Initialize and check a new connection, whose timeouts already apply.
		 */
		void prepare(JdbcTemplate jdbc);

	}

	/**
	 * An open connection. Its settings are restored at the end, because the connection
	 * may return to a pool of the application.
	 */
	private static final class Session {

		private final Connection connection;

		private final JdbcTemplate jdbc;

		private final int originalTimeout;

		private final boolean originalAutoCommit;

		Session(Connection connection, ReplicationWaits waits) throws SQLException {
			this.connection = connection;
			this.originalTimeout = swapNetworkTimeout((int) TIMEOUT.toMillis());
			this.originalAutoCommit = connection.getAutoCommit();
			connection.setAutoCommit(true);
			this.jdbc = new AutoCommitTemplate(connection, waits);
			// A statement that waits for a lock outlives its closed connection, and such
			// statements would use up the connections of the server. H2 has a lock
			// timeout, and would apply the query timeout to the whole session.
			if (!"H2".equals(connection.getMetaData().getDatabaseProductName())) {
				this.jdbc.setQueryTimeout((int) TIMEOUT.toSeconds() - 1);
			}
		}

		private int swapNetworkTimeout(int millis) throws SQLException {
			try {
				int previous = this.connection.getNetworkTimeout();
				this.connection.setNetworkTimeout(Runnable::run, millis);
				return previous;
			}
			catch (SQLFeatureNotSupportedException ex) {
				return 0;
			}
		}

		void close() {
			try (this.connection) {
				this.connection.setAutoCommit(this.originalAutoCommit);
				swapNetworkTimeout(this.originalTimeout);
			}
			catch (SQLException | RuntimeException ex) {
				logger.trace("The connection is already broken", ex);
			}
		}

	}

}
