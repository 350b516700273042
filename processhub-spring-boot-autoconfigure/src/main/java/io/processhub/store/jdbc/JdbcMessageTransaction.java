/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jdbc;

import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;

import javax.sql.DataSource;

import org.jspecify.annotations.Nullable;

import org.springframework.jdbc.UncategorizedSQLException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.UnexpectedRollbackException;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.Assert;

import io.processhub.logging.ErrorText;
import io.processhub.store.CompletedMessage;
import io.processhub.store.MessageTransaction;
import io.processhub.store.NewMessage;

/**
 * {@link MessageTransaction} for the Spring transaction in which the application sends a
 * durable message.
 */
final class JdbcMessageTransaction implements MessageTransaction {

	/**
	 * The SQL state with which PostgreSQL rejects each statement that follows an error.
	 */
	private static final String IN_FAILED_TRANSACTION = "25P02";

	private final DataSource bound;

	private final JdbcTemplate jdbc;

	private final MessageRows rows;

	private final TransactionWatches watches;

	private final JoinedWrites joined;

	private JdbcMessageTransaction(DataSource bound, MessageRows rows, TransactionWatches watches,
			JoinedWrites joined) {
		this.bound = bound;
		this.jdbc = new VerifyingTemplate(bound);
		this.rows = rows;
		this.watches = watches;
		this.joined = joined;
	}

	/**
	 * Join the current transaction, and fail if that is not possible. Sending the message
	 * outside the transaction would break the guarantee that a rollback discards it.
	 */
	static JdbcMessageTransaction on(DataSource database, MessageRows rows, TransactionWatches watches,
			JoinedWrites joined) {
		DataSource bound = JdbcStoreTransaction.bound(database);
		// Require that the store's data source is the only one with a transaction. With
		// transactions on two data sources, Spring's synchronization callbacks would
		// report the outcome of the inner one
		List<DataSource> open = TransactionalDataSources.current();
		Assert.state(bound != null && open.equals(List.of(bound)),
				() -> ("A durable message cannot be part of the transaction '%s', which is not on the DataSource of the "
						+ "process store alone. That is the primary DataSource bean, %s. Send the message in a JDBC or JPA "
						+ "transaction on that DataSource, or outside of any transaction")
					.formatted(TransactionSynchronizationManager.getCurrentTransactionName(), database));
		Assert.state(!TransactionSynchronizationManager.isCurrentTransactionReadOnly(),
				"A durable message cannot be part of a read-only transaction");
		return new JdbcMessageTransaction(bound, rows, watches, joined);
	}

	@Override
	public void beginTask() {
		this.watches.of(this.bound).begin();
	}

	@Override
	public CompletionStage<Boolean> add(String hub, NewMessage message) {
		TransactionWatch watch = this.watches.of(this.bound);
		watch.beforeWrite();
		BooleanSupplier insert = () -> UncommittedMessages.of(watch, this.jdbc, this.rows).insert(hub, message);
		InnodbKeys keys = (message.key() != null) ? this.joined.keys(this.jdbc, watch) : null;
		if (this.rows.keys().isReplacement(message)) {
			replace(hub, message, keys, insert);
		}
		else if (keys != null) {
			keys.add(hub, message, this.rows.keys(), () -> insertOrReport(hub, message, insert));
		}
		else {
			insertOrReport(hub, message, insert);
		}
		return watch.end();
	}

	private void replace(String hub, NewMessage message, @Nullable InnodbKeys innodb, BooleanSupplier insert) {
		MessageKeys keys = this.rows.keys();
		if (innodb != null) {
			innodb.replace(hub, message, keys, insert);
		}
		else {
			byIndex(() -> keys.replace(this.jdbc, hub, message, () -> keys.find(this.jdbc, hub, message), insert));
		}
	}

	private void insertOrReport(String hub, NewMessage message, BooleanSupplier insert) {
		if (!insert.getAsBoolean()) {
			byIndex(() -> {
				this.rows.keys().reportCollision(this.jdbc, hub, message);
				this.watches.of(this.bound).waitForStandby();
			});
		}
	}

	private void byIndex(Runnable statements) {
		this.joined.byIndex(this.jdbc, () -> {
			statements.run();
			return true;
		});
	}

	@Override
	public @Nullable CompletionStage<Boolean> complete(String hub, CompletedMessage message) {
		TransactionWatch watch = this.watches.of(this.bound);
		watch.beforeWrite();
		try {
			return this.joined.byIndex(this.jdbc, () -> this.rows.complete(this.jdbc, hub, List.of(message)).get(0))
					? watch.end() : null;
		}
		catch (UncategorizedSQLException ex) {
			if (ex.getCause() instanceof SQLException error && IN_FAILED_TRANSACTION.equals(error.getSQLState())) {
				// The driver attaches the original error as the root cause
				throw new UnexpectedRollbackException(
						("The transaction cannot commit, because the task has caught an SQL error after which the database "
								+ "accepts no further statements. Let the exception propagate, or run the statement in a NESTED or "
								+ "REQUIRES_NEW transaction. The error was: %s")
							.formatted(ErrorText.rootMessage(error)),
						error);
			}
			throw ex;
		}
	}

	@Override
	public boolean cancel(String hub, String key) {
		TransactionWatch watch = this.watches.of(this.bound);
		watch.beforeWrite();
		BooleanSupplier delete = () -> this.rows.cancel(this.jdbc, hub, key);
		InnodbKeys keys = this.joined.keys(this.jdbc, watch);
		return (keys != null) ? keys.cancel(hub, key, delete) : this.joined.byIndex(this.jdbc, delete);
	}

	@Override
	public void onSavepointRollback(Runnable action) {
		TransactionEnd.onSavepointRollback(action);
	}

	@Override
	public @Nullable String name() {
		return TransactionSynchronizationManager.getCurrentTransactionName();
	}

}
