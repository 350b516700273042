/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

import org.jspecify.annotations.Nullable;

import io.processhub.process.RequestInfo;
import io.processhub.state.PendingMessage;
import io.processhub.store.HandledMessage;
import io.processhub.store.OpenRequest;
import io.processhub.store.RequestChange;
import io.processhub.supervisor.handler.HandlerMethod;
import io.processhub.supervisor.persistence.StoreCommits;

/**
 * A durable message in a mailbox. It is never forwarded to another node: if it is not
 * handled here, it stays in the store and is read again.
 */
public final class DurableDelivery implements Envelope {

	/**
	 * Removes no message, but is committed only if the instance still owns its process. A
	 * superseded instance does not know the requests of its successor, and must not
	 * discard their outcomes.
	 */
	static final HandledMessage OWNERSHIP_CHECK = new HandledMessage(-1, null);

	private final CompletableFuture<Result> result = new CompletableFuture<>();

	private @Nullable PendingOutcome outcome;

	/**
	 * The request of which this message is an outcome, as it was before the handler.
	 */
	private volatile @Nullable OpenRequest request;

	/**
	 * The change with which this outcome closes its request, or marks it as failed.
	 */
	private @Nullable PendingMessage requestChange;

	private volatile boolean attemptCounts = true;

	private volatile boolean unclaimed;

	/**
	 * The removal of this message from the store, which is committed together with the
	 * state of the process. It is {@code null} before the handler is invoked, and for a
	 * process whose state is not committed to the store.
	 */
	private volatile @Nullable PendingMessage pending;

	private @Nullable StoreCommits commits;

	private final Recipient recipient;

	private final DurableMessage stored;

	public DurableDelivery(Recipient recipient, DurableMessage stored) {
		this.recipient = recipient;
		this.stored = stored;
	}

	/**
	 * {@linkplain #leaveInStore() Leave} the durable messages of a list in the store as
	 * unhandled.
	 * @return the messages of the list that are not durable
	 */
	static List<Envelope> leaveInStore(List<Envelope> messages) {
		List<Envelope> others = new ArrayList<>(messages.size());
		for (Envelope message : messages) {
			if (message instanceof DurableDelivery delivery) {
				delivery.leaveInStore();
			}
			else {
				others.add(message);
			}
		}
		return others;
	}

	/**
	 * Leave the message in the store as unhandled, unless it already has a result.
	 */
	public void leaveInStore() {
		this.result.complete(Result.UNHANDLED);
	}

	/**
	 * Fail this attempt instead of offering the message to its process.
	 */
	public void reject(Throwable error) {
		this.result.completeExceptionally(error);
	}

	/**
	 * Return the result of the delivery, which completes exceptionally if this attempt
	 * fails.
	 */
	public CompletionStage<Result> result() {
		return this.result;
	}

	DurableMessage stored() {
		return this.stored;
	}

	String key() {
		return this.stored.key();
	}

	long id() {
		return this.stored.removal().id();
	}

	int attempt() {
		return this.stored.attempt();
	}

	/**
	 * Redeliver the message immediately if this attempt fails.
	 */
	void doNotCountAttempt() {
		this.attemptCounts = false;
	}

	/**
	 * Return whether this message is removed without invoking a handler. That applies to
	 * a request for a result that the process already has, and to an outcome that the
	 * process no longer expects. The request of such an outcome is closed, was made by an
	 * earlier process with the same id, or has already been reported as failed. An
	 * outcome that is not claimable is treated alike.
	 */
	boolean isObsolete(Cell cell) {
		DurableMessage.Correlation correlation = this.stored.correlation();
		if (correlation == null) {
			StoreCommits store = this.stored.awaitsResult() ? cell.persistence().storeCommits() : null;
			return store != null && new ResultSlot(cell, store).result() != null;
		}
		OpenRequest open;
		synchronized (cell) {
			open = correlation.claimable() ? cell.persistence().requests().find(correlation.requestId()) : null;
		}
		this.request = open;
		return open == null || (open.failureReported() && !correlation.reply());
	}

	/**
	 * Return the request of which this message is an expected outcome.
	 */
	Optional<RequestInfo> request() {
		OpenRequest open = this.request;
		DurableMessage.Correlation correlation = this.stored.correlation();
		return (open != null && correlation != null)
				? Optional.of(new RequestInfo(open.id(), open.name(), correlation.recipient())) : Optional.empty();
	}

	boolean isDeliverableTo(Instance instance) {
		return this.recipient.is(instance) && this.stored.tryBegin();
	}

	/**
	 * Prepare for the invocation of the handler. For a stored process, the next commit of
	 * the state also removes the message from the store.
	 */
	void begin(Cell cell, HandlerMethod method) {
		DurableMessage.Correlation correlation = this.stored.correlation();
		this.unclaimed = correlation != null && this.request == null;

		this.stored.handledBy(method);
		this.commits = cell.isRunnable() ? null : cell.persistence().storeCommits();
		this.pending = (this.commits != null)
				? this.commits.include(this.unclaimed ? OWNERSHIP_CHECK : this.stored.removal()) : null;
		if (this.commits != null && this.stored.isRequest()) {
			this.outcome = new PendingOutcome(cell, this.stored, this.commits);
		}
		if (this.commits != null && correlation != null && this.request != null) {
			this.requestChange = this.commits
				.include(correlation.last() ? new RequestChange.Close(correlation.requestId())
						: new RequestChange.ReportFailure(correlation.requestId()));
		}
	}

	/**
	 * Prepare the outcome for the next commit, if this message is a request.
	 * @throws RuntimeException if the reply cannot be serialized
	 */
	void setOutcome(@Nullable Object value, @Nullable Throwable error) {
		if (this.outcome != null) {
			this.outcome.set(value, error);
		}
		else if (error == null && this.stored.isRequest()) {
			this.stored.reply(value);
		}
	}

	/**
	 * Leave the message in the store, because the transaction of its handler has rolled
	 * back.
	 */
	void rollBack() {
		PendingMessage removed = this.pending;
		if (this.commits != null && removed != null) {
			this.commits.exclude(removed);
			if (this.requestChange != null) {
				this.commits.exclude(this.requestChange);
			}
		}
		if (this.outcome != null) {
			this.outcome.discard();
		}
	}

	boolean isPartOfState() {
		return this.pending != null;
	}

	void handled(@Nullable Throwable error) {
		PendingMessage removed = this.pending;
		if (removed != null) {
			removed.committed().thenAccept((done) -> end(done ? Result.COMMITTED : Result.UNHANDLED, error));
		}
		else {
			end(Result.HANDLED, error);
		}
	}

	private void end(Result result, @Nullable Throwable error) {
		if (!this.attemptCounts && result != Result.COMMITTED) {
			leaveInStore();
		}
		else if (error != null && result != Result.COMMITTED) {
			this.result.completeExceptionally(error);
		}
		else if (this.result.complete((this.unclaimed && result != Result.UNHANDLED) ? Result.UNCLAIMED : result)
				&& error != null) {
			this.recipient
				.warn("the durable message '%s' counts as handled: the state was committed before the exception"
					.formatted(key()), error);
		}
	}

	@Override
	public Object message() {
		if (this.stored.awaitsResult()) {
			this.recipient.checkCanComplete();
		}
		return this.stored.payload();
	}

	@Override
	public Map<String, String> trace() {
		return this.stored.trace();
	}

	@Override
	public Map<String, Object> context() {
		return Map.copyOf(this.stored.context());
	}

	@Override
	public boolean isCall() {
		return false;
	}

	@Override
	public void reply(@Nullable Object value) {
	}

	@Override
	public void fail(Throwable error) {
		leaveInStore();
	}

	/**
	 * The deserialized content of a durable message.
	 *
	 * @param message the message
	 * @param context the values that are propagated from the sender's thread, by name
	 * @param trace the propagated trace context
	 */
	public record Content(Object message, Map<String, String> context, Map<String, String> trace) {
	}

	/**
	 * The result of a delivery.
	 */
	public enum Result {

		/**
		 * The message was removed from the store in the same commit as the state.
		 */
		COMMITTED,

		/**
		 * The message was handled, but has yet to be removed from the store.
		 */
		HANDLED,

		/**
		 * The message is an outcome that the process has not claimed, and has yet to be
		 * discarded.
		 */
		UNCLAIMED,

		/**
		 * The message was not handled, and the delivery does not count as an attempt.
		 */
		UNHANDLED

	}

}
