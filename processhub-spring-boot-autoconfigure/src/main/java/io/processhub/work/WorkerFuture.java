/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.work;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;

import org.jspecify.annotations.Nullable;

/**
 * A future whose dependent stages run on the workers of a hub. Each stage runs as a
 * separate task, so that a blocking stage does not delay the others. A stage that is
 * added after completion runs immediately on the calling thread. Derived futures behave
 * in the same way.
 *
 * @param <T> the type of the result
 */
public class WorkerFuture<T extends @Nullable Object> extends CompletableFuture<T> {

	private final Executor workers;

	/**
	 * The future that this one is derived from, and that must complete first.
	 */
	private @Nullable WorkerFuture<?> source;

	/**
	 * The request that is cancelled when this future is cancelled.
	 */
	private volatile @Nullable Future<?> request;

	/**
	 * Create a future.
	 * @param workers the executor for dependent stages
	 */
	protected WorkerFuture(Executor workers) {
		this.workers = workers;
	}

	@Override
	public final <U> CompletableFuture<U> newIncompleteFuture() {
		WorkerFuture<U> dependent = new WorkerFuture<>(this.workers);
		dependent.source = this;
		return dependent;
	}

	private static <U> CompletableFuture<U> ofEither(CompletableFuture<U> dependent) {
		((WorkerFuture<U>) dependent).source = null;
		return dependent;
	}

	/**
	 * Propagate the cancellation of this future to a request.
	 */
	public final void propagateCancellationTo(Future<?> request) {
		this.request = request;
	}

	@Override
	public boolean cancel(boolean mayInterrupt) {
		boolean cancelled = super.cancel(mayInterrupt);
		Future<?> first = this.request;
		if (cancelled && first != null) {
			first.cancel(mayInterrupt);
		}
		return cancelled;
	}

	/**
	 * Signal that user code begins to wait for this future, either because a thread is
	 * about to park or because a handler has returned the future. Called on the thread of
	 * that code.
	 */
	public void onWaitBegin() {
		if (this.source != null) {
			this.source.onWaitBegin();
		}
	}

	/**
	 * Signal that the calling thread has stopped waiting for this future.
	 */
	protected void onWaitEnd() {
		if (this.source != null) {
			this.source.onWaitEnd();
		}
	}

	@Override
	public T join() {
		if (isDone()) {
			return super.join();
		}
		onWaitBegin();
		try {
			return super.join();
		}
		finally {
			onWaitEnd();
		}
	}

	@Override
	public T get() throws InterruptedException, ExecutionException {
		if (isDone()) {
			return super.get();
		}
		onWaitBegin();
		try {
			return super.get();
		}
		finally {
			onWaitEnd();
		}
	}

	@Override
	public T get(long timeout, TimeUnit unit) throws InterruptedException, ExecutionException, TimeoutException {
		if (isDone()) {
			return super.get(timeout, unit);
		}
		onWaitBegin();
		try {
			return super.get(timeout, unit);
		}
		finally {
			onWaitEnd();
		}
	}

	@Override
	public final Executor defaultExecutor() {
		return this.workers;
	}

	@Override
	public final <U> CompletableFuture<U> thenApply(Function<? super T, ? extends U> fn) {
		return isDone() ? super.thenApply(fn) : super.thenApplyAsync(fn);
	}

	@Override
	public final CompletableFuture<Void> thenAccept(Consumer<? super T> action) {
		return isDone() ? super.thenAccept(action) : super.thenAcceptAsync(action);
	}

	@Override
	public final CompletableFuture<Void> thenRun(Runnable action) {
		return isDone() ? super.thenRun(action) : super.thenRunAsync(action);
	}

	@Override
	public final <U, V> CompletableFuture<V> thenCombine(CompletionStage<? extends U> other,
			BiFunction<? super T, ? super U, ? extends V> fn) {
		return (isDone() && isDone(other)) ? super.thenCombine(other, fn) : super.thenCombineAsync(other, fn);
	}

	@Override
	public final <U> CompletableFuture<Void> thenAcceptBoth(CompletionStage<? extends U> other,
			BiConsumer<? super T, ? super U> action) {
		return (isDone() && isDone(other)) ? super.thenAcceptBoth(other, action)
				: super.thenAcceptBothAsync(other, action);
	}

	@Override
	public final CompletableFuture<Void> runAfterBoth(CompletionStage<?> other, Runnable action) {
		return (isDone() && isDone(other)) ? super.runAfterBoth(other, action) : super.runAfterBothAsync(other, action);
	}

	@Override
	public final <U> CompletableFuture<U> applyToEither(CompletionStage<? extends T> other, Function<? super T, U> fn) {
		return ofEither(
				(isDone() || isDone(other)) ? super.applyToEither(other, fn) : super.applyToEitherAsync(other, fn));
	}

	@Override
	public final CompletableFuture<Void> acceptEither(CompletionStage<? extends T> other, Consumer<? super T> action) {
		return ofEither((isDone() || isDone(other)) ? super.acceptEither(other, action)
				: super.acceptEitherAsync(other, action));
	}

	@Override
	public final CompletableFuture<Void> runAfterEither(CompletionStage<?> other, Runnable action) {
		return ofEither((isDone() || isDone(other)) ? super.runAfterEither(other, action)
				: super.runAfterEitherAsync(other, action));
	}

	@Override
	public final <U> CompletableFuture<U> thenCompose(Function<? super T, ? extends CompletionStage<U>> fn) {
		return isDone() ? super.thenCompose(fn) : super.thenComposeAsync(fn);
	}

	@Override
	public final <U> CompletableFuture<U> handle(BiFunction<? super T, Throwable, ? extends U> fn) {
		return isDone() ? super.handle(fn) : super.handleAsync(fn);
	}

	@Override
	public final CompletableFuture<T> whenComplete(BiConsumer<? super T, ? super Throwable> action) {
		return isDone() ? super.whenComplete(action) : super.whenCompleteAsync(action);
	}

	@Override
	public final CompletableFuture<T> exceptionally(Function<Throwable, ? extends T> fn) {
		return isDone() ? super.exceptionally(fn) : super.exceptionallyAsync(fn);
	}

	@Override
	public final CompletableFuture<T> exceptionallyCompose(Function<Throwable, ? extends CompletionStage<T>> fn) {
		return isDone() ? super.exceptionallyCompose(fn) : super.exceptionallyComposeAsync(fn);
	}

	private static boolean isDone(CompletionStage<?> other) {
		return other instanceof CompletableFuture<?> future && future.isDone();
	}

}
