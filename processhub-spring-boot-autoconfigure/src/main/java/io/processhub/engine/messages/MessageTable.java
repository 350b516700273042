/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.messages;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import io.processhub.MessageStatus;
import io.processhub.engine.database.BatchPart;
import io.processhub.engine.database.RequestKind;
import io.processhub.engine.rows.StoreRequests;
import io.processhub.engine.support.HubContext;
import io.processhub.store.EntryRefusedException;
import io.processhub.store.MessagePolicy;
import io.processhub.store.MessageStore;
import io.processhub.store.MessageTransaction;
import io.processhub.time.Backoff;

/**
 * Asynchronous access to the durable messages of one hub in the store, for threads that
 * must not block.
 */
public final class MessageTable {

	private static final Backoff BACKOFF = Backoff.fixed(Duration.ofSeconds(1));

	private static final double JITTER = 0.2;

	private static final int MAX_ERROR_LENGTH = 4000;

	private final DurableMessageSerializer serializer;

	private volatile boolean closed;

	private final HubContext context;

	private final StoreRequests requests;

	private final MessageStore store;

	private final MessagePolicy policy;

	public MessageTable(HubContext context, StoreRequests requests, MessageStore store, MessagePolicy policy) {
		this.context = context;
		this.requests = requests;
		this.store = store;
		this.policy = policy;
		this.serializer = new DurableMessageSerializer(policy.codec());
	}

	public MessagePolicy policy() {
		return this.policy;
	}

	/**
	 * Return the store, whose operations block.
	 */
	public MessageStore store() {
		return this.store;
	}

	DurableMessageSerializer serializer() {
		return this.serializer;
	}

	public Instant now() {
		return Instant.ofEpochMilli(this.context.scheduler().sharedTimeMillis());
	}

	/**
	 * Shorten the backoff of a message by a random amount, so that messages which have
	 * failed together are not retried together.
	 */
	Duration withJitter(Duration backoff) {
		return this.context.scheduler().isManual() ? backoff
				: backoff.minusMillis((long) (backoff.toMillis() * JITTER * this.context.random().nextDouble()));
	}

	public @Nullable MessageTransaction transaction() {
		return this.store.transaction();
	}

	/**
	 * Return whether a passivated process may have an unhandled message. The queries
	 * follow the order in which a message can change its place. Blocks.
	 */
	public boolean mayHaveMessages(String id) {
		return hasMessages(id, MessageStatus.FAILED) || hasMessages(id, MessageStatus.DELAYED)
				|| hasMessages(id, MessageStatus.WAITING);
	}

	private boolean hasMessages(String id, MessageStatus status) {
		return !this.store.listOf(this.context.hubId(), status, id, 0, 1).isEmpty();
	}

	/**
	 * Query the store once, without retrying.
	 * @param request receives the store and the hub id
	 */
	public <T> CompletionStage<T> query(BiFunction<MessageStore, String, T> request) {
		return query(RequestKind.READ, request);
	}

	<T> CompletionStage<T> query(RequestKind kind, BiFunction<MessageStore, String, T> request) {
		return this.requests.attempt(kind, (processes) -> request.apply(this.store, this.context.hubId()));
	}

	public <T> CompletionStage<T> queryForCaller(BiFunction<MessageStore, String, T> request) {
		return this.requests.forCaller((processes) -> request.apply(this.store, this.context.hubId()));
	}

	CompletionStage<Boolean> change(BiConsumer<MessageStore, String> change) {
		return query(RequestKind.WRITE, (store, hub) -> {
			change.accept(store, hub);
			return true;
		});
	}

	/**
	 * Retry a change until it succeeds or the hub has stopped.
	 */
	public CompletionStage<Boolean> changeWithRetries(BiConsumer<MessageStore, String> change) {
		return changeWhenUnlocked(change)
			.exceptionallyCompose((failure) -> retry(failure, () -> changeWithRetries(change)));
	}

	/**
	 * Repeat a request that has failed after a backoff, unless the hub has stopped.
	 */
	public <T> CompletionStage<T> retry(Throwable failure, Supplier<CompletionStage<T>> request) {
		return this.closed ? CompletableFuture.failedStage(failure) : this.context.retry(BACKOFF, request);
	}

	/**
	 * Make a change, and repeat it for as long as it meets a lock.
	 */
	CompletionStage<Boolean> changeWhenUnlocked(BiConsumer<MessageStore, String> change) {
		return this.requests.whenUnlocked(RequestKind.WRITE, (processes) -> {
			change.accept(this.store, this.context.hubId());
			return true;
		});
	}

	/**
	 * Make a change for a batch of entries.
	 * @see StoreRequests#inParts
	 */
	<E, R> CompletionStage<List<R>> changeInParts(List<E> entries, BiConsumer<MessageStore, List<E>> change,
			Function<BatchPart<E, Object>, CompletionStage<List<R>>> continuation) {
		return this.requests.inParts(RequestKind.WRITE, entries, (processes, some) -> {
			change.accept(this.store, some);
			return List.of();
		}, continuation);
	}

	/**
	 * Write the description of an error. If the database cannot store its characters, the
	 * class name is written instead.
	 */
	public static void writeError(String text, String className, Consumer<String> write) {
		try {
			write.accept(toStorable(text));
		}
		catch (EntryRefusedException ex) {
			write.accept(className);
		}
	}

	static String toStorable(String error) {
		return error.substring(0, Math.min(error.length(), MAX_ERROR_LENGTH)).replace('\0', ' ');
	}

	public boolean isClosed() {
		return this.closed;
	}

	public void close() {
		this.closed = true;
	}

}
