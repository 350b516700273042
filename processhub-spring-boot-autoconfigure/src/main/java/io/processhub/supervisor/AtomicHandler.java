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

import org.springframework.util.Assert;

import io.processhub.MessageSerializationException;
import io.processhub.state.EncodedState;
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

	/**
	 * The results of the held writes that the handler has not waited for yet.
	 */
	private final List<CompletableFuture<Boolean>> results = new ArrayList<>(0);

	private final Map<String, Boolean> delayedByKey = new ConcurrentHashMap<>();

	/**
	 * The number of held messages that were sent before the last checkpoint.
	 */
	private int irrevocable;

	private volatile Savepoint savepoint;

	private volatile boolean checkpointed;

	private volatile boolean hasWrites;

	private volatile boolean ended;

	AtomicHandler(Instance instance, Savepoint savepoint, boolean readOnly) {
		this.instance = instance;
		this.cell = instance.cell();
		this.savepoint = savepoint;
		this.readOnly = readOnly;
	}

	Savepoint savepoint() {
		return this.savepoint;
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
			if (this.ended) {
				return null;
			}
			this.writes.add(decision);
			this.results.add(written.toCompletableFuture());
			this.hasWrites = true;
			Supplier<@Nullable Object> probe = StoredSender.blockedOn(this.cell);
			Supplier<@Nullable Object> blockedOn = () -> decision.isDone() ? null : probe.get();
			return new HeldWrite(this.cell.id, written, blockedOn, this.delayedByKey);
		}
	}

	boolean hasWrites() {
		return this.hasWrites;
	}

	/**
	 * Begin the held writes of a handler that has returned. The handler succeeds only
	 * when those writes are committed, so that neither its reply nor a copy of its state
	 * can outlast a lost message.
	 * @return the given outcome, or one that is pending until the writes have ended
	 */
	Outcome commitWrites(Outcome outcome) {
		// The acknowledgement of a durable message already waits for the writes
		if (!this.hasWrites || outcome.kind() != Outcome.Kind.HANDLED || this.instance.crash() != null
				|| outcome.envelope() instanceof DurableDelivery) {
			return outcome;
		}
		List<CompletableFuture<Boolean>> pending;
		synchronized (this.cell) {
			pending = List.copyOf(this.results);
			this.results.clear();
		}
		if (pending.isEmpty()) {
			return outcome;
		}
		try {
			checkState();
		}
		catch (Throwable ex) {
			return Outcome.failed(outcome.envelope(), ex);
		}
		decideWrites(true);
		return Outcome.handled(outcome.envelope(), whenCommitted(pending, outcome.value()));
	}

	private CompletionStage<?> whenCommitted(List<CompletableFuture<Boolean>> pending, @Nullable Object reply) {
		return CompletableFuture.allOf(pending.toArray(CompletableFuture[]::new)).handle((done, failure) -> {
			if (failure != null || !pending.stream().allMatch(CompletableFuture::join)) {
				throw this.cell.context.persistence.unavailable(this.cell.id,
						"the process store has not confirmed all durable messages of its handler", failure);
			}
			return reply;
		});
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

	/**
	 * Refuse a checkpoint while writes are held. The checkpoint would keep the changes of
	 * the handler even if those writes failed.
	 */
	void checkCheckpointAllowed() {
		Assert.state(this.writes.isEmpty(), () -> this.cell.context.persistence.describe(this.cell.id, """
				a checkpoint cannot include the durable messages, tasks and cancellations of an atomic handler: \
				set 'durable = STORE' in the @HubProcess annotation, which commits them with the state"""));
	}

	void afterCheckpoint(Snapshot snapshot) {
		synchronized (this.cell) {
			this.savepoint = new Savepoint(this.cell.persistence(), snapshot);
			this.irrevocable = this.held.size();
			this.checkpointed = true;
		}
	}

	/**
	 * Reject a state from which the next handler could take no savepoint. With
	 * write-through persistence, the next flush rejects such a state, but that is too
	 * late if the handler holds writes.
	 * @throws RuntimeException if the state cannot be serialized
	 */
	void checkState() {
		if (!this.readOnly && (!this.cell.persistence().gatesOutput() || !this.writes.isEmpty())) {
			captureState(this.instance);
		}
	}

	/**
	 * Serialize the state for a savepoint.
	 * @throws MessageSerializationException if the state cannot be serialized
	 */
	static @Nullable EncodedState captureState(Instance instance) {
		try {
			return instance.captureState();
		}
		catch (RuntimeException ex) {
			SupervisorContext context = instance.cell().context;
			MessageSerializationException failure = StateCapture.toException(instance, ex);
			if (context.listener.verifiesSerialization()) {
				context.listener.serializationFailed(failure);
			}
			throw failure;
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
		else if (this.instance.isEnded()) {
			// Only a new instance undoes a call of stop()
			this.instance.replace();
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
