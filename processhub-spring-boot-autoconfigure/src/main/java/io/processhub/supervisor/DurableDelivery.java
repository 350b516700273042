/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import io.processhub.state.PendingMessage;
import io.processhub.store.HandledMessage;
import io.processhub.supervisor.persistence.StoreCommits;

/**
 * A durable message in a mailbox. It is never forwarded to another node: if it is not
 * handled here, it stays in the store and is read again.
 */
public final class DurableDelivery implements Envelope {

	private final CompletableFuture<Result> result = new CompletableFuture<>();

	private @Nullable Content content;

	/**
	 * The removal of this message from the store, which is committed together with the
	 * state of the process. It is {@code null} before the handler is invoked, and for a
	 * process whose state is not committed to the store.
	 */
	private volatile @Nullable PendingMessage pending;

	private @Nullable StoreCommits commits;

	private final Recipient recipient;

	private final String key;

	private final Supplier<Content> reader;

	private final HandledMessage removal;

	/**
	 * Create the delivery of a message that was read from the store.
	 * @param recipient the instance that the message was read for
	 * @param key the idempotency key that the handler sees
	 * @param reader deserializes the message, on the thread of the handler
	 * @param removal the change that removes the message from the store
	 */
	public DurableDelivery(Recipient recipient, String key, Supplier<Content> reader, HandledMessage removal) {
		this.recipient = recipient;
		this.key = key;
		this.reader = reader;
		this.removal = removal;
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
	 * Return the result of the delivery, which completes exceptionally if this attempt
	 * fails.
	 */
	public CompletionStage<Result> result() {
		return this.result;
	}

	String key() {
		return this.key;
	}

	boolean isFor(Instance instance) {
		return this.recipient.is(instance);
	}

	/**
	 * Prepare for the invocation of the handler. For a stored process, the next commit of
	 * the state also removes the message from the store.
	 */
	void begin(Cell cell) {
		this.commits = cell.isRunnable() ? null : cell.persistence().storeCommits();
		this.pending = (this.commits != null) ? this.commits.include(this.removal) : null;
	}

	/**
	 * Leave the message in the store, because the transaction of its handler has rolled
	 * back.
	 */
	void rollBack() {
		PendingMessage removed = this.pending;
		if (this.commits != null && removed != null) {
			this.commits.exclude(removed);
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
		if (error != null && result != Result.COMMITTED) {
			this.result.completeExceptionally(error);
		}
		else if (this.result.complete(result) && error != null) {
			this.recipient
				.warn("the durable message '%s' counts as handled: the state was committed before the exception"
					.formatted(this.key), error);
		}
	}

	private Content content() {
		if (this.content == null) {
			this.content = this.reader.get();
		}
		return this.content;
	}

	@Override
	public Object message() {
		return content().message();
	}

	@Override
	public Map<String, String> trace() {
		return content().trace();
	}

	@Override
	public Map<String, Object> context() {
		return Map.copyOf(content().context());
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
		 * The message was not handled, and the delivery does not count as an attempt.
		 */
		UNHANDLED

	}

}
