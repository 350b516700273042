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
 * A durable message in a mailbox. It never follows its process: what is not handled here
 * stays in the store, and is read again.
 *
 * @since 0.1.0
 */
public final class DurableDelivery implements Envelope {

	private final CompletableFuture<Result> result = new CompletableFuture<>();

	private @Nullable Content content;

	/**
	 * The removal of the message, if it is committed with the state of the process.
	 */
	private volatile @Nullable PendingMessage pending;

	private @Nullable StoreCommits commits;

	private final Recipient recipient;

	private final String key;

	private final Supplier<Content> reader;

	private final HandledMessage removal;

	/**
	 * Create a new {@code DurableDelivery}.
	 * @param recipient the instance that it was read for
	 * @param key what identifies it to its handler
	 * @param reader deserializes it, on the thread of the handler
	 * @param removal what takes it out of the store
	 */
	public DurableDelivery(Recipient recipient, String key, Supplier<Content> reader, HandledMessage removal) {
		this.recipient = recipient;
		this.key = key;
		this.reader = reader;
		this.removal = removal;
	}

	/**
	 * Give back the durable ones among some messages.
	 * @return the others
	 */
	static List<Envelope> giveBack(List<Envelope> messages) {
		List<Envelope> others = new ArrayList<>(messages.size());
		for (Envelope message : messages) {
			if (message instanceof DurableDelivery delivery) {
				delivery.giveBack();
			}
			else {
				others.add(message);
			}
		}
		return others;
	}

	/**
	 * Leave the message in the store, unless it is known what has become of it.
	 */
	public void giveBack() {
		this.result.complete(Result.UNHANDLED);
	}

	/**
	 * Return what becomes of the message.
	 * @return fails if this attempt does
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
	 * The handler is about to be called. Any state that a stored process saves from now
	 * on counts the message.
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
	public void reply(@Nullable Object answer) {
	}

	@Override
	public void fail(Throwable error) {
		giveBack();
	}

	/**
	 * What was sent.
	 *
	 * @param message the message
	 * @param context the named values of the sender's thread
	 * @param trace what lets the trace go on
	 */
	public record Content(Object message, Map<String, String> context, Map<String, String> trace) {
	}

	/**
	 * What has become of a message.
	 */
	public enum Result {

		/**
		 * It has left the store in the commit of a state.
		 */
		COMMITTED,

		/**
		 * It was handled, and is still in the store.
		 */
		HANDLED,

		/**
		 * It does not count as handled, nor as an attempt.
		 */
		UNHANDLED

	}

}
