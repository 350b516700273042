/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Clock;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.Stream;

import javax.sql.DataSource;

import org.jspecify.annotations.Nullable;

import org.springframework.dao.DataAccessResourceFailureException;
import org.springframework.jdbc.CannotGetJdbcConnectionException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionCallback;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * The store's own transactions, which run at {@code READ COMMITTED}. On PostgreSQL all
 * their settings end with the transaction, because a pooler such as PgBouncer passes the
 * session on to other clients. Every request first awaits the {@link ReplicationBarrier}.
 */
final class ReadCommittedTransactions extends TransactionTemplate {

	private static final long serialVersionUID = 1L;

	/**
	 * The maximum time for which PostgreSQL keeps the locks of a transaction whose client
	 * is unresponsive.
	 */
	static final int MAX_IDLE_MILLIS = 20_000;

	static final String LOCAL_SETTINGS = "SET TRANSACTION ISOLATION LEVEL READ COMMITTED; "
			+ "SET LOCAL client_min_messages = warning; SET LOCAL idle_in_transaction_session_timeout = ";

	private final transient JdbcTemplate jdbc;

	private final transient LockTimeouts locks;

	private final transient ReplicationWaits waits;

	private final transient ReplicationBarrier barrier;

	private volatile boolean initialized;

	private volatile boolean postgresql;

	private volatile boolean readCommitted;

	private volatile boolean readsNeedTransaction;

	private volatile long idleMillis;

	ReadCommittedTransactions(DataSource dataSource, String tablePrefix, Clock clock) {
		this.jdbc = new JdbcTemplate(dataSource);
		this.locks = new LockTimeouts(dataSource, tablePrefix, clock);
		this.waits = new ReplicationWaits(clock);
		this.barrier = new ReplicationBarrier(dataSource,
				new TransactionMarkers(dataSource, tablePrefix + "TRANSACTION", clock), this.waits);
		setTransactionManager(new StoreTransactionManager(dataSource, this.waits, this.barrier));
		// Never join a transaction that the application has open on this thread
		setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
	}

	@Override
	public <T extends @Nullable Object> T execute(TransactionCallback<T> action) {
		return execute("", action);
	}

	/**
	 * Run a transaction with further settings.
	 * @param settings statements for PostgreSQL, each preceded by a semicolon
	 */
	<T extends @Nullable Object> T execute(String settings, TransactionCallback<T> action) {
		boolean local = isPostgresql();
		return executeKeepingFirstFailure((status) -> {
			if (local) {
				this.jdbc.execute(LOCAL_SETTINGS + this.idleMillis + "; SET LOCAL lock_timeout = "
						+ this.locks.timeout() + settings);
			}
			return this.locks.withSessionTimeout(() -> action.doInTransaction(status));
		});
	}

	/**
	 * Run a {@link PostgresqlStatement} as a transaction. It runs in auto-commit mode if
	 * the default settings of the connections allow that, and if it cannot join a
	 * transaction of the application.
	 */
	void executeSingle(Runnable statement) {
		initialize();
		if (this.readsNeedTransaction || TransactionSynchronizationManager.isSynchronizationActive()) {
			executeAndCommit(statement);
		}
		else {
			this.barrier.await();
			try {
				statement.run();
			}
			catch (RuntimeException ex) {
				if (ex instanceof DataAccessResourceFailureException
						&& !(ex instanceof CannotGetJdbcConnectionException)) {
					this.barrier.require();
				}
				throw this.locks.translate(ex);
			}
		}
	}

	/**
	 * Run a {@link PostgresqlStatement}, which brings its own settings, and then send a
	 * {@code COMMIT}.
	 */
	void executeAndCommit(Runnable statement) {
		initialize();
		executeKeepingFirstFailure((status) -> {
			if (!this.readCommitted) {
				this.jdbc.execute(LOCAL_SETTINGS + this.idleMillis);
			}
			statement.run();
			return true;
		});
	}

	static long idleMillis(Connection connection) throws SQLException {
		long timeout = connection.getNetworkTimeout();
		return (timeout > 0) ? Math.min(2 * timeout, MAX_IDLE_MILLIS) : MAX_IDLE_MILLIS;
	}

	/**
	 * Run queries that need not see a consistent snapshot. They run without a transaction
	 * if the default settings of the connections allow it.
	 */
	<T> T read(Supplier<T> action) {
		initialize();
		this.barrier.await();
		return this.readsNeedTransaction ? Objects.requireNonNull(execute((status) -> action.get())) : action.get();
	}

	/**
	 * Run a transaction that changes the rows of the given processes.
	 */
	<T> T change(String hub, Stream<String> ids, Supplier<T> action) {
		return Objects.requireNonNull(execute((status) -> {
			this.locks.checkProcesses(hub, ids);
			return action.get();
		}));
	}

	LockTimeouts locks() {
		return this.locks;
	}

	ReplicationWaits waits() {
		return this.waits;
	}

	ReplicationBarrier barrier() {
		return this.barrier;
	}

	boolean isPostgresql() {
		initialize();
		return this.postgresql;
	}

	private void initialize() {
		if (!this.initialized) {
			this.initialized = Boolean.TRUE.equals(this.jdbc.execute(this::detectDefaults));
		}
	}

	private boolean detectDefaults(Connection connection) throws SQLException {
		this.locks.detectDefaults(connection);
		this.readCommitted = connection.getTransactionIsolation() == Connection.TRANSACTION_READ_COMMITTED;
		this.postgresql = "PostgreSQL".equals(connection.getMetaData().getDatabaseProductName());
		this.readsNeedTransaction = !connection.getAutoCommit() || (this.postgresql
				&& !(this.readCommitted && PostgresqlStatement.keepsSettingsWithAutoCommit(connection)));
		if (this.postgresql) {
			this.idleMillis = idleMillis(connection);
		}
		else if (!this.readCommitted) {
			setIsolationLevel(TransactionDefinition.ISOLATION_READ_COMMITTED);
		}
		return true;
	}

	/**
	 * Run a transaction and throw its first failure. If the connection is lost, the
	 * rollback fails too, and its exception would hide the real cause.
	 */
	private <T extends @Nullable Object> T executeKeepingFirstFailure(TransactionCallback<T> action) {
		this.barrier.await();
		AtomicReference<@Nullable RuntimeException> first = new AtomicReference<>();
		try {
			return super.<Supplier<T>>execute((status) -> {
				try {
					T result = action.doInTransaction(status);
					return () -> result;
				}
				catch (RuntimeException ex) {
					first.set(ex);
					status.setRollbackOnly();
					return () -> {
						throw ex;
					};
				}
			}).get();
		}
		catch (RuntimeException ex) {
			RuntimeException failure = first.get();
			throw (failure != null) ? this.locks.translate(failure) : ex;
		}
	}

}
