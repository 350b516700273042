/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.messages;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Combines the store requests that arrive while earlier ones are in flight, so that they
 * share a round trip. Thread-safe.
 *
 * @param <E> the type of a request
 * @param <R> the type of the result of a whole batch
 */
final class RequestBatcher<E, R> {

	private final Queue<Entry<E, R>> waiting = new ArrayDeque<>();

	private final Executor executor;

	private final int batchSize;

	private final Function<List<E>, CompletionStage<R>> action;

	private int permits;

	RequestBatcher(Executor executor, int maxInFlight, int batchSize, Function<List<E>, CompletionStage<R>> action) {
		this.executor = executor;
		this.permits = maxInFlight;
		this.batchSize = batchSize;
		this.action = action;
	}

	/**
	 * Add a request to the next batch.
	 * @return a stage that completes like that batch
	 */
	CompletionStage<R> submit(E request) {
		Entry<E, R> entry = new Entry<>(request, new CompletableFuture<>());
		if (add(entry)) {
			this.executor.execute(this::sendNext);
		}
		return entry.batch().thenCompose((result) -> result);
	}

	/**
	 * Queue an entry, and return whether a permit for a further batch has been acquired.
	 */
	private synchronized boolean add(Entry<E, R> entry) {
		this.waiting.add(entry);
		if (this.permits == 0) {
			return false;
		}
		this.permits--;
		return true;
	}

	private synchronized List<Entry<E, R>> takeOrRelease() {
		if (this.waiting.isEmpty()) {
			this.permits++;
		}
		return Stream.generate(this.waiting::poll).limit(this.batchSize).takeWhile(Objects::nonNull).toList();
	}

	private void sendNext() {
		List<Entry<E, R>> batch = takeOrRelease();
		if (batch.isEmpty()) {
			return;
		}
		CompletionStage<R> result = CompletableFuture.completedStage(batch.stream().map(Entry::request).toList())
			.thenCompose(this.action);
		result.whenComplete((value, failure) -> {
			this.executor.execute(this::sendNext);
			batch.forEach((entry) -> entry.batch().complete(result));
		});
	}

	private record Entry<E, R>(E request, CompletableFuture<CompletionStage<R>> batch) {

	}

}
