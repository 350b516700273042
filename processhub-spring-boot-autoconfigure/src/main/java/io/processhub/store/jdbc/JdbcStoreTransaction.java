/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jdbc;

import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

import javax.sql.DataSource;

import org.jspecify.annotations.Nullable;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionSynchronizationUtils;

import io.processhub.state.Projection;
import io.processhub.store.EntryLockedException;
import io.processhub.store.MessageChange;
import io.processhub.store.NewMessage;
import io.processhub.store.StateCommit;
import io.processhub.store.StateSave;
import io.processhub.store.StoreTransaction;

/**
 * {@link StoreTransaction} for the Spring transaction that the calling thread has open on
 * the store's database.
 */
final class JdbcStoreTransaction implements StoreTransaction {

	private final DataSource bound;

	private final JdbcTemplate jdbc;

	private final StateRows states;

	private final MessageRows messages;

	private final TransactionWatches watches;

	private final JoinedWrites joined;

	/**
	 * Whether the hub has begun this transaction for a save and its projection, and
	 * repeats the transaction after an {@link EntryLockedException}.
	 */
	private boolean repeatable;

	private JdbcStoreTransaction(DataSource bound, StateRows states, MessageRows messages, TransactionWatches watches,
			JoinedWrites joined) {
		this.watches = watches;
		this.joined = joined;
		this.messages = messages;
		this.bound = bound;
		this.jdbc = new StoreTemplate(bound);
		this.states = states;
	}

	/**
	 * Find the current transaction. Its connection may be bound to the given data source,
	 * to another proxy of the same target, or to the target itself.
	 * @return the transaction, or {@code null} if there is none or it is read-only
	 */
	static @Nullable JdbcStoreTransaction on(DataSource database, StateRows states, MessageRows messages,
			TransactionWatches watches, JoinedWrites joined) {
		boolean writable = TransactionEnd.isOpen() && !TransactionSynchronizationManager.isCurrentTransactionReadOnly();
		DataSource bound = writable ? bound(database) : null;
		return (bound != null && !isOnOtherDataSource(bound))
				? new JdbcStoreTransaction(bound, states, messages, watches, joined) : null;
	}

	/**
	 * Return whether the connection is only kept bound for a transaction on another data
	 * source. A JTA transaction is on no data source, and includes the connection.
	 */
	private static boolean isOnOtherDataSource(DataSource bound) {
		if (TransactionSynchronizationManager.getResourceMap()
			.keySet()
			.stream()
			.noneMatch((resource) -> resource != bound && resource instanceof DataSource)) {
			return false;
		}
		List<DataSource> open = TransactionalDataSources.current();
		return !open.isEmpty() && !open.contains(bound);
	}

	/**
	 * Return the data source under which the calling thread has bound a connection to the
	 * given database, or {@code null} if there is none.
	 */
	static @Nullable DataSource bound(DataSource database) {
		Object target = target(database);
		for (Object resource : TransactionSynchronizationManager.getResourceMap().keySet()) {
			if (resource instanceof DataSource bound && target(bound) == target) {
				return bound;
			}
		}
		return null;
	}

	private static Object target(DataSource dataSource) {
		Object target = TransactionSynchronizationUtils.unwrapResourceIfNecessary(dataSource);
		DataSource next = (target instanceof DelegatingDataSource proxy) ? proxy.getTargetDataSource() : null;
		return (next != null) ? target(next) : target;
	}

	@Override
	public void begin() {
		this.repeatable = Projection.TRANSACTION_NAME
			.equals(TransactionSynchronizationManager.getCurrentTransactionName());
		this.watches.of(this.bound).begin();
	}

	@Override
	public void beforeLastSave() {
		if (TransactionSynchronizationManager.getResourceMap()
			.values()
			.stream()
			.noneMatch(JpaTransactions::isEntityManager)) {
			this.watches.of(this.bound).beforeLastWrite();
		}
	}

	@Override
	public boolean save(String hub, StateSave save) {
		this.watches.of(this.bound).beforeSave(hub, save.id());
		return tryWithOneStatement((expressions) -> this.states.saveReturning(this.jdbc, hub, save, expressions))
				|| write(() -> this.states.save(this.jdbc, hub, List.of(save)).getOrDefault(save.id(), false));
	}

	private boolean tryWithOneStatement(Function<String, @Nullable String> statement) {
		return this.watches.of(this.bound)
			.writeWithCheck(
					(expressions) -> this.joined.isSerializable(this.jdbc) ? null : statement.apply(expressions));
	}

	@Override
	public boolean saveWithMessages(String hub, StateCommit commit) {
		this.watches.of(this.bound).beforeSave(hub, commit.save().id());
		boolean onlyJournal = !commit.changes().isEmpty()
				&& commit.changes().stream().allMatch((each) -> JournalRows.isEntry(each.change()));
		if (onlyJournal && tryWithOneStatement((expressions) -> this.states.saveWithJournalReturning(this.jdbc, hub,
				commit, this.messages.journal(), expressions))) {
			return true;
		}
		BooleanSupplier save = () -> {
			commit.changes().forEach((each) -> reportKey(hub, each.change()));
			return this.messages.save(this.jdbc, hub, List.of(commit)).get(0);
		};
		boolean failFast = this.repeatable && commit.changes()
			.stream()
			.anyMatch((each) -> each.change() instanceof NewMessage message && message.key() != null);
		return write(failFast ? () -> this.joined.failIfLocked(this.jdbc, save) : save);
	}

	private void reportKey(String hub, MessageChange change) {
		if (change instanceof NewMessage message && message.key() != null) {
			InnodbKeys keys = this.joined.keys(this.jdbc, this.watches.of(this.bound));
			if (keys != null) {
				keys.beforeInsert(hub, message.key());
			}
		}
	}

	private boolean write(BooleanSupplier write) {
		this.watches.of(this.bound).beforeWrite();
		return this.joined.byIndex(this.jdbc, write);
	}

	/**
	 * Return the template for a write in this transaction, whose commit then fails after
	 * a silent rollback.
	 */
	JdbcTemplate forWrite() {
		this.watches.of(this.bound).beforeWrite();
		return this.jdbc;
	}

	@Override
	public CompletionStage<Boolean> end() {
		return this.watches.of(this.bound).end();
	}

}
