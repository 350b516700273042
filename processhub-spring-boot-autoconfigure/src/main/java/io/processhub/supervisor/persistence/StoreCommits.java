/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor.persistence;

import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import org.springframework.util.Assert;

import io.processhub.state.PendingMessage;
import io.processhub.state.Projection;
import io.processhub.state.Snapshot;
import io.processhub.store.HandledMessage;
import io.processhub.store.MessageChange;
import io.processhub.store.NewMessage;
import io.processhub.store.RequestChange;

/**
 * Tracks what a {@code STORE} process commits together with its snapshot: the durable
 * messages that the instance has sent and handled since the last commit, and the
 * transaction around the current handler.
 */
public final class StoreCommits {

	private final WriteThroughPersistence persistence;

	private final CellHandle cell;

	/**
	 * The durable messages that wait for the next commit. Guarded by the monitor of the
	 * cell. The shared empty set is used while there are none, to save memory.
	 */
	private Set<PendingMessage> messages = Collections.emptySet();

	/**
	 * The latest transaction around the current handler. There can be several, one after
	 * the other, if an AOP advice retries the handler.
	 */
	private volatile @Nullable HandlerTransaction transaction;

	/**
	 * The instance whose read-only handler is running in a transaction, or {@code null}.
	 * The state is added to that transaction only if the handler sends a durable message.
	 */
	private volatile @Nullable InstanceHandle unjoined;

	private volatile boolean outcomeUnknown;

	private volatile boolean atomicityRequested;

	private final @Nullable ProjectedState projected;

	private final ReplyLookup replies;

	private @Nullable PendingMessage afterRestart;

	StoreCommits(WriteThroughPersistence persistence) {
		this.persistence = persistence;
		this.cell = persistence.cell;
		this.replies = new ReplyLookup(this.cell, this);
		Projection projection = this.cell.projection();
		this.projected = (projection != null) ? new ProjectedState(persistence, this, projection) : null;
	}

	/**
	 * Return the tracker of the projection, or {@code null} if the type has none.
	 */
	public @Nullable ProjectedState projected() {
		return this.projected;
	}

	public ReplyLookup replies() {
		return this.replies;
	}

	/**
	 * Treat a transaction that begins after the handler as if it had surrounded the
	 * handler.
	 */
	void beginAfterHandler(HandlerTransaction following) {
		beforeTransaction();
		this.transaction = following;
	}

	/**
	 * Commit a sent or handled durable message with the next snapshot, which is then
	 * written even if the state is unchanged.
	 */
	public PendingMessage include(MessageChange change) {
		return include(new PendingMessage(change));
	}

	public PendingMessage include(PendingMessage message) {
		synchronized (this.cell) {
			this.persistence.gate().requestFlush();
			if (this.messages.isEmpty()) {
				this.messages = new LinkedHashSet<>();
			}
			if (this.messages.add(message) && message.change() instanceof RequestChange change) {
				this.persistence.requestsForChange().add(change);
			}
		}
		return message;
	}

	/**
	 * Commit a change of a crashed instance with the first snapshot of the next one.
	 * Called under the monitor of the cell.
	 */
	public void includeAfterRestart(PendingMessage message) {
		this.afterRestart = message;
	}

	void onStart() {
		this.replies.reset();
		if (this.afterRestart != null) {
			include(this.afterRestart);
			this.afterRestart = null;
		}
	}

	/**
	 * Undo {@link #include}, so that the message is not committed with the next snapshot.
	 * Has no effect if it has been committed already.
	 */
	public void exclude(PendingMessage message) {
		settle(List.of(message), false);
	}

	/**
	 * Cancel the delayed message with a key, or free the key of a handled message, as
	 * part of the next commit. The pending duplicates of that message are cancelled too,
	 * because the store would accept them once the key is free.
	 * @param delayed looks up the id of the delayed message in the store
	 * @param handled looks up the id of the handled message in the store
	 * @return whether there is a delayed message
	 */
	public boolean cancel(String key, Supplier<Optional<Long>> delayed, Supplier<Optional<Long>> handled) {
		// After this wait, an earlier message of this process is either in the store or
		// pending, but not in flight
		Assert.state(this.persistence.awaitWrites(), () -> this.cell.persistenceContext()
			.describe(this.cell.id(), "the write of its previous state has not completed yet"));
		Optional<Long> delayedId = delayed.get();
		Optional<HandledMessage> removal = delayedId.or(handled)
			.map((id) -> HandledMessage.ofKey(id, key))
			.filter((change) -> pending().stream()
				.noneMatch((message) -> !message.isCancelled() && change.equals(message.change())));
		List<PendingMessage> unwritten = unwritten(key);
		// The key belongs to the last replacement, or else to the first message
		NewMessage holder = null;
		for (PendingMessage message : unwritten) {
			if (message.isReplacement() || (holder == null && removal.isEmpty())) {
				holder = (NewMessage) message.change();
			}
		}
		if (holder != null && holder.dueAt() == null) {
			return false;
		}
		removal.ifPresent((change) -> include(PendingMessage.cancellation(change, key)));
		unwritten.forEach((message) -> message.setCancelled(true));
		return holder != null || (removal.isPresent() && delayedId.isPresent());
	}

	/**
	 * Return the removal that a cancellation of a key has added to the next commit.
	 * @return {@code null} if there is none, or if that commit also reuses the key
	 */
	public @Nullable PendingMessage pendingCancellation(String key) {
		return unwritten(key).isEmpty()
				? pending().stream().filter((message) -> message.cancels(key)).findFirst().orElse(null) : null;
	}

	private List<PendingMessage> unwritten(String key) {
		return pending().stream()
			.filter((message) -> !message.isCancelled() && message.change() instanceof NewMessage sent
					&& key.equals(sent.key()))
			.toList();
	}

	List<PendingMessage> pending() {
		synchronized (this.cell) {
			return List.copyOf(this.messages);
		}
	}

	/**
	 * Remove messages from the pending ones, and complete their commit futures.
	 */
	void settle(List<PendingMessage> settled, boolean committed) {
		synchronized (this.cell) {
			for (PendingMessage message : settled) {
				this.messages.remove(message);
				if (message.change() instanceof RequestChange change) {
					this.persistence.requestsForChange().settle(change, committed && message.markCommitted());
				}
			}
			if (this.messages.isEmpty()) {
				this.messages = Collections.emptySet();
			}
		}
		settled.forEach((message) -> message.committed().complete(committed));
	}

	/**
	 * Wait for the state writes in flight before a handler begins a transaction. If such
	 * a write changed the row of the process after the transaction began, the transaction
	 * could not update that row at isolation levels above READ COMMITTED. No further
	 * flush starts until the handler has returned.
	 */
	public void beforeTransaction() {
		this.persistence.awaitWrites();
	}

	/**
	 * Prepare for a transaction that is about to begin around the handler.
	 */
	public void beforeHandlerTransaction(InstanceHandle instance) {
		beforeTransaction();
		this.transaction = new HandlerTransaction(this.persistence, this, instance);
	}

	/**
	 * Prepare for a transaction that is about to begin around a read-only handler. The
	 * state is written in that transaction only if the handler sends a durable message,
	 * because the message may depend on changes that have not been persisted yet.
	 */
	public void beforeReadOnlyHandlerTransaction(InstanceHandle instance) {
		beforeTransaction();
		this.transaction = null;
		this.unjoined = instance;
	}

	/**
	 * Join the transaction that has just begun around the handler.
	 */
	public void joinHandlerTransaction() {
		join(true);
	}

	private void join(boolean atBegin) {
		HandlerTransaction current = this.transaction;
		if (current != null) {
			current.join(atBegin);
		}
	}

	/**
	 * Prepare for a durable message that is sent in the transaction around the handler.
	 * If earlier sent messages are still waiting for a commit, write them in this
	 * transaction now, so that they stay ahead of the new one.
	 */
	public void beforeSendInHandlerTransaction() {
		this.atomicityRequested = true;
		InstanceHandle instance = this.unjoined;
		if (instance != null) {
			this.unjoined = null;
			beforeHandlerTransaction(instance);
			join(false);
		}
		if (pending().stream().anyMatch(PendingMessage::isOrdered)) {
			write(false);
		}
	}

	/**
	 * Note the value that the caller receives if the transaction around the handler
	 * commits.
	 */
	public void onHandlerReturn(@Nullable Object value) {
		HandlerTransaction current = this.transaction;
		if (current != null) {
			current.onReturn(value);
		}
	}

	/**
	 * Write the snapshot in the transaction around the handler, just before its commit.
	 * @throws RuntimeException if the transaction must not commit
	 */
	public void writeInHandlerTransaction() {
		this.unjoined = null;
		write(true);
	}

	private void write(boolean committing) {
		HandlerTransaction current = this.transaction;
		if (current != null) {
			current.write(committing);
		}
	}

	/**
	 * Note that the transaction around the handler has been rolled back.
	 * @param redelivered whether the message is delivered again if its handler fails
	 * @param asynchronous whether the handler returns a completion stage
	 */
	public void afterHandlerRollback(boolean redelivered, boolean asynchronous) {
		this.unjoined = null;
		HandlerTransaction current = this.transaction;
		if (current != null) {
			current.afterRollback(redelivered || asynchronous);
		}
	}

	/**
	 * Return whether the transaction of the current handler has yet to write the state.
	 */
	public boolean awaitsSnapshot() {
		HandlerTransaction current = this.transaction;
		return current != null && current.awaitsSnapshot();
	}

	/**
	 * Return whether the transaction around the handler has just reverted the state.
	 */
	boolean isRolledBack() {
		HandlerTransaction current = this.transaction;
		return current != null && current.isRolledBack();
	}

	/**
	 * Return whether the current handler relies on its state being committed atomically
	 * with a transaction, because it has taken a checkpoint or sent a durable message in
	 * that transaction.
	 */
	public boolean isAtomicityRequested() {
		return this.atomicityRequested;
	}

	void beforeCheckpointInTransaction() {
		this.atomicityRequested = true;
	}

	void onCheckpointPersisted(Snapshot snapshot) {
		if (this.projected != null) {
			this.projected.onTransactionEnd(snapshot);
		}
		HandlerTransaction current = this.transaction;
		if (current != null) {
			current.onPersisted(snapshot);
		}
	}

	void onUnknownOutcome() {
		this.outcomeUnknown = true;
	}

	/**
	 * Return the result for the handler that has ended, and forget its transaction.
	 */
	TransactionResult takeResult(boolean redelivered, boolean failed, boolean asynchronous) {
		HandlerTransaction current = this.transaction;
		boolean unknown = this.outcomeUnknown;
		this.transaction = null;
		this.unjoined = null;
		this.outcomeUnknown = false;
		this.atomicityRequested = false;
		if (unknown) {
			return TransactionResult.UNKNOWN;
		}
		return (current != null) ? current.finish(redelivered, failed, asynchronous) : TransactionResult.NONE;
	}

}
