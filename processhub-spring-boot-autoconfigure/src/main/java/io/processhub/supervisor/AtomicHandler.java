/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import io.processhub.state.Snapshot;
import io.processhub.supervisor.persistence.Savepoint;

/**
 * Undoes the changes of a failed handler of an {@code atomic} process. Messages that are
 * not committed with the state cannot be undone, so they are held until the handler has
 * ended. Guarded by the monitor of the cell.
 */
final class AtomicHandler {

	private final Instance instance;

	private final Cell cell;

	private final boolean readOnly;

	private final List<HeldMessage> held = new ArrayList<>(0);

	/**
	 * For each held write, receives whether the write may begin.
	 */
	private final Queue<CompletableFuture<Boolean>> writes = new ConcurrentLinkedQueue<>();

	private final Map<String, Boolean> delayedByKey = new ConcurrentHashMap<>();

	/**
	 * The number of held messages that were sent before the last checkpoint.
	 */
	private int irrevocable;

	private volatile Savepoint savepoint;

	private volatile boolean checkpointed;

	private volatile boolean ended;

	AtomicHandler(Instance instance, Savepoint savepoint, boolean readOnly) {
		this.instance = instance;
		this.cell = instance.cell();
		this.savepoint = savepoint;
		this.readOnly = readOnly;
	}

	boolean isRunning() {
		return !this.ended;
	}

	/**
	 * Hold a one-way message.
	 * @return {@code false} if the handler has ended
	 */
	boolean hold(Runnable sendAction, int size) {
		synchronized (this.cell) {
			return !this.ended && this.held.add(new HeldMessage(sendAction, size));
		}
	}

	/**
	 * Hold the write of a durable message or a cancellation.
	 * @return {@code null} if the handler has ended
	 */
	@Nullable HeldWrite hold(Supplier<CompletionStage<Boolean>> write) {
		CompletableFuture<Boolean> decision = new CompletableFuture<>();
		CompletionStage<Boolean> written = decision.thenCompose((kept) -> kept ? write.get() : decision);
		synchronized (this.cell) {
			return (!this.ended && this.writes.add(decision))
					? new HeldWrite(this.cell.id, written, StoredSender.blockedOn(this.cell), this.delayedByKey) : null;
		}
	}

	private void decideWrites(boolean kept) {
		this.delayedByKey.clear();
		for (CompletableFuture<Boolean> next = this.writes.poll(); next != null; next = this.writes.poll()) {
			next.complete(kept);
		}
	}

	void discardHeld() {
		synchronized (this.cell) {
			this.held.subList(this.irrevocable, this.held.size()).clear();
		}
	}

	void afterCheckpoint(Snapshot snapshot) {
		synchronized (this.cell) {
			this.savepoint = new Savepoint(this.cell.persistence(), snapshot);
			this.irrevocable = this.held.size();
			this.checkpointed = true;
		}
		decideWrites(true);
	}

	/**
	 * Reject a state from which the next handler could take no savepoint. With
	 * write-through persistence, the next flush rejects such a state.
	 * @throws RuntimeException if the state cannot be serialized
	 */
	void checkState() {
		if (!this.readOnly && !this.cell.persistence().gatesOutput()) {
			this.instance.captureState();
		}
	}

	/**
	 * Return to the savepoint.
	 * @return {@code false} if only a restart from the persisted state can undo the
	 * changes
	 */
	boolean rollBack(Envelope envelope) {
		decideWrites(false);
		// The outcome of a checkpoint in flight decides whether a durable message counts
		// as handled
		if (this.instance.crash() != null
				|| (this.checkpointed && envelope instanceof DurableDelivery delivery && delivery.isPartOfState())) {
			discardHeld();
			return false;
		}
		this.savepoint.restoreRemindersAndMessages();
		if (!this.readOnly) {
			this.instance.revertTo(this.savepoint.state());
			this.instance.completeReversal();
		}
		discardHeld();
		return true;
	}

	/**
	 * Pass the held messages to the turn, which sends them like those of any handler.
	 */
	void end(Turn turn) {
		synchronized (this.cell) {
			this.ended = true;
		}
		decideWrites(true);
		this.held.forEach((message) -> turn.send(message.sendAction(), message.size()));
	}

	private record HeldMessage(Runnable sendAction, int size) {

	}

}
