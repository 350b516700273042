/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.test;

import java.util.List;
import java.util.concurrent.CompletionStage;

import org.jspecify.annotations.Nullable;

import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.ClassUtils;

import io.processhub.store.CompletedMessage;
import io.processhub.store.MessageTransaction;
import io.processhub.store.NewMessage;
import io.processhub.store.StateCommit;
import io.processhub.store.StateSave;
import io.processhub.store.StoreTransaction;
import io.processhub.store.jdbc.TransactionEnd;

/**
 * Joins the application's current transaction, whichever database it uses. Changes to the
 * in-memory store are deferred until that transaction commits.
 */
final class InMemoryTransaction implements StoreTransaction, MessageTransaction {

	private static final boolean AVAILABLE = ClassUtils.isPresent(
			"org.springframework.transaction.support.TransactionSynchronization",
			InMemoryTransaction.class.getClassLoader());

	private final InMemoryProcessStore store;

	private @Nullable Runnable save;

	private InMemoryTransaction(InMemoryProcessStore store) {
		this.store = store;
	}

	/**
	 * Join the transaction of the calling thread, or return {@code null} if there is
	 * none.
	 */
	static @Nullable InMemoryTransaction open(InMemoryProcessStore store) {
		return (AVAILABLE && TransactionEnd.isOpen()) ? new InMemoryTransaction(store) : null;
	}

	@Override
	public boolean save(String hub, StateSave save) {
		this.save = () -> this.store.save(hub, List.of(save));
		return this.store.accepts(hub, save);
	}

	@Override
	public boolean saveWithMessages(String hub, StateCommit commit) {
		this.save = () -> this.store.messages().save(hub, List.of(commit));
		return this.store.accepts(hub, commit.save());
	}

	@Override
	public CompletionStage<Boolean> add(String hub, NewMessage message) {
		return onCommit(() -> this.store.messages().add(hub, List.of(message)));
	}

	@Override
	public @Nullable CompletionStage<Boolean> complete(String hub, CompletedMessage message) {
		InMemoryMessageStore messages = this.store.messageStore();
		return messages.find(hub, message.message().id()).isPresent()
				? onCommit(() -> messages.complete(hub, List.of(message))) : null;
	}

	@Override
	public boolean cancel(String hub, String key) {
		onCommit(() -> this.store.messageStore().cancel(hub, key));
		return this.store.messageStore().findDelayed(hub, key).isPresent();
	}

	CompletionStage<Boolean> onCommit(Runnable change) {
		InMemoryTransaction part = new InMemoryTransaction(this.store);
		part.save = change;
		return part.end();
	}

	@Override
	public @Nullable String name() {
		return TransactionSynchronizationManager.getCurrentTransactionName();
	}

	@Override
	@Deprecated(forRemoval = true)
	@SuppressWarnings("removal")
	public void unlessCommitted(Runnable action) {
		TransactionEnd.unlessCommitted(action);
	}

	@Override
	public CompletionStage<Boolean> end() {
		return TransactionEnd.next().whenComplete((committed, failure) -> {
			if (Boolean.TRUE.equals(committed) && this.save != null) {
				this.save.run();
			}
		});
	}

}
