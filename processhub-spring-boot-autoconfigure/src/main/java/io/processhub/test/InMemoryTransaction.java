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
import io.processhub.store.HandledMessage;
import io.processhub.store.MessageChange;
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

	private @Nullable String hub;

	private List<MessageChange> changes = List.of();

	private @Nullable String cancelledKey;

	private @Nullable RuntimeException failure;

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

	boolean isReadOnly() {
		return TransactionSynchronizationManager.isCurrentTransactionReadOnly();
	}

	@Override
	public boolean save(String hub, StateSave save) {
		this.save = () -> this.store.save(hub, List.of(save));
		return this.store.accepts(hub, save);
	}

	@Override
	public boolean saveWithMessages(String hub, StateCommit commit) {
		this.hub = hub;
		this.changes = commit.missingFrom(this.store.revision(hub, commit.save().id()));
		boolean accepted = this.store.accepts(hub, commit.save());
		if (accepted) {
			this.store.messageStore().checkRequired(hub, this.changes);
		}
		this.save = () -> this.store.messages().save(hub, List.of(withoutRequirements(commit)));
		return accepted;
	}

	/**
	 * Return a commit that can still be applied after the transaction has committed. This
	 * transaction has no locks, so a handled message may be deleted in the meantime.
	 */
	private static StateCommit withoutRequirements(StateCommit commit) {
		return new StateCommit(commit.save(),
				commit.changes()
					.stream()
					.map((each) -> (each.change() instanceof HandledMessage handled)
							? new StateCommit.Change(each.revision(), handled.withRequired(false)) : each)
					.toList());
	}

	@Override
	public CompletionStage<Boolean> add(String hub, NewMessage message) {
		return part(hub, List.of(message), () -> this.store.messages().add(hub, List.of(message))).end();
	}

	@Override
	public @Nullable CompletionStage<Boolean> complete(String hub, CompletedMessage message) {
		InMemoryMessageStore messages = this.store.messageStore();
		if (!messages.isUnhandled(hub, message.message())) {
			return null;
		}
		return part(hub, List.of(message.message()), () -> messages.complete(hub, List.of(message))).end();
	}

	@Override
	public boolean cancel(String hub, String key) {
		InMemoryMessageStore messages = this.store.messageStore();
		InMemoryMessageStore.KeyPreview preview = messages.preview(hub, key);
		for (InMemoryTransaction earlier : DeferredWrites.of(this.store).parts()) {
			if (hub.equals(earlier.hub)) {
				earlier.changes.forEach(preview::apply);
				if (key.equals(earlier.cancelledKey)) {
					preview.cancel();
				}
			}
		}
		InMemoryTransaction part = part(hub, List.of(), () -> messages.cancel(hub, key));
		part.cancelledKey = key;
		part.end();
		return preview.cancel();
	}

	CompletionStage<Boolean> onCommit(Runnable change) {
		return part(null, List.of(), change).end();
	}

	private InMemoryTransaction part(@Nullable String hub, List<MessageChange> changes, Runnable save) {
		InMemoryTransaction part = new InMemoryTransaction(this.store);
		part.hub = hub;
		part.changes = changes;
		part.save = save;
		return part;
	}

	/**
	 * Write to the store. A failure is reported by the stage of {@link #end()}.
	 */
	void apply() {
		try {
			if (this.save != null) {
				this.save.run();
			}
		}
		catch (RuntimeException ex) {
			this.failure = ex;
		}
	}

	@Override
	public void onSavepointRollback(Runnable action) {
		TransactionEnd.onSavepointRollback(action);
	}

	@Override
	public @Nullable String name() {
		return TransactionSynchronizationManager.getCurrentTransactionName();
	}

	@Override
	public CompletionStage<Boolean> end() {
		DeferredWrites.of(this.store).add(this);
		return TransactionEnd.next().whenComplete((committed, unknown) -> {
			if (this.failure != null) {
				throw this.failure;
			}
		});
	}

	@Override
	public void begin() {
	}

	@Override
	public void beforeLastSave() {
	}

	@Override
	public void beginTask() {
	}

}
