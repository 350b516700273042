/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.store;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Supplier;

import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

import io.processhub.ProcessUnavailableException;
import io.processhub.engine.protocol.FailureCode;
import io.processhub.engine.support.HubContext;
import io.processhub.logging.ErrorText;
import io.processhub.logging.RateLimitedLog;
import io.processhub.store.EntryRefusedException;
import io.processhub.store.RemoveRequest;
import io.processhub.store.StoreRefusedException;
import io.processhub.supervisor.ProcessType;

/**
 * Asks the store on threads that may wait for it, and again if it does not answer.
 *
 * @since 0.1.0
 */
public final class StoreRequests {

	private static final Log logger = LogFactory.getLog(StoreRequests.class);

	private static final Duration RETRY_DELAY = Duration.ofSeconds(1);

	private static final Duration REFUSED_DELAY = Duration.ofSeconds(30);

	/**
	 * Longer than calls wait, unless they are told to.
	 */
	private static final Duration CALLERS_PATIENCE = Duration.ofMinutes(1);

	private final HubContext context;

	private final StoreAccess store;

	private final boolean used;

	private final RateLimitedLog warnings;

	public StoreRequests(HubContext context, StoreAccess store, Collection<ProcessType> types) {
		this.context = context;
		this.store = store;
		this.used = store.isThere() && types.stream().anyMatch((type) -> type.isStored());
		this.warnings = new RateLimitedLog(logger, context.scheduler()::nanoTime);
	}

	/**
	 * Return whether there is a store, and processes are kept in it.
	 */
	boolean isUsed() {
		return this.used;
	}

	/**
	 * Return whether nothing has waited long for the store.
	 */
	boolean isAnswering() {
		return this.store.lag().compareTo(RETRY_DELAY) < 0;
	}

	/**
	 * Query the store, and retry until it has answered. A refused query is retried after
	 * a longer delay, in case an operator has removed the cause.
	 */
	<T extends @Nullable Object> CompletionStage<T> untilDone(StoreAccess.Request<T> request) {
		return repeat(() -> attempt(request), Long.MAX_VALUE);
	}

	/**
	 * Write several entries, and retry until the store has answered.
	 * @param refused the answers for an entry that the store will never accept
	 * @return completes with the answers, in the order of the entries
	 */
	<E, T extends @Nullable Object> CompletionStage<List<T>> untilDone(List<E> entries,
			StoreAccess.EntryRequest<E, T> request, List<T> refused) {
		return repeat(() -> attempt(entries, request, ofEntry(refused)), Long.MAX_VALUE);
	}

	OpenCommits commits() {
		return this.store.commits();
	}

	/**
	 * Ask the store once, for somebody who waits.
	 * @param <T> the type of the answer
	 * @param request the request
	 * @return fails with a {@link ProcessUnavailableException} if the store does
	 */
	public <T> CompletionStage<T> forCaller(StoreAccess.Request<T> request) {
		return CompletableFuture.supplyAsync(() -> this.store.ask(RequestKind.READ, request), this.store.executor())
			.handleAsync((answer, failure) -> (failure != null) ? unavailable(failure) : answer,
					this.context.background());
	}

	/**
	 * Remove processes from the store, however long that takes.
	 * @return completes when the store has done so, but for entries that it refuses
	 */
	CompletionStage<Void> remove(List<RemoveRequest> processes) {
		return untilDone(processes, (store, some) -> {
			store.remove(this.context.hubId(), some);
			return List.of();
		}, List.of()).thenApply((done) -> null);
	}

	/**
	 * Ask the store about several entries as {@link #untilDone} does, but fail if it
	 * refuses to answer, or once nobody can be waiting any more.
	 */
	<E, T extends @Nullable Object> CompletionStage<List<T>> whileWanted(RequestKind kind, List<E> entries,
			StoreAccess.EntryRequest<E, T> request, List<T> refused) {
		return repeat(() -> attempt(kind, entries, request, ofEntry(refused)),
				this.context.now() + CALLERS_PATIENCE.toNanos())
			.exceptionally(this::unavailable);
	}

	private <T> T unavailable(Throwable failure) {
		Throwable cause = FailureCode.unwrap(failure);
		throw new ProcessUnavailableException(this.context.hubId(), null, "The process store of hub '%s' has failed: %s"
			.formatted(this.context.hubId(), ErrorText.rootMessage(cause)), cause);
	}

	/**
	 * Return the answers for an entry that the store refuses, but not for one that could
	 * be accepted if the store accepted anything.
	 */
	private static <E, T extends @Nullable Object> BiFunction<E, StoreRefusedException, List<T>> ofEntry(
			List<T> answers) {
		return (entry, refusal) -> {
			if (refusal instanceof EntryRefusedException) {
				return answers;
			}
			throw refusal;
		};
	}

	private <T extends @Nullable Object> CompletionStage<T> repeat(Supplier<CompletionStage<T>> attempt,
			long deadline) {
		return attempt.get().handle((answer, failure) -> {
			if (failure == null) {
				return CompletableFuture.completedStage(answer);
			}
			boolean refused = FailureCode.unwrap(failure) instanceof StoreRefusedException;
			if (deadline != Long.MAX_VALUE && (refused || this.context.now() >= deadline)) {
				return CompletableFuture.<T>failedStage(failure);
			}
			return this.context.after(refused ? REFUSED_DELAY : RETRY_DELAY, () -> repeat(attempt, deadline));
		}).thenCompose((stage) -> stage);
	}

	/**
	 * Query the store once.
	 */
	public <T extends @Nullable Object> CompletionStage<T> attempt(StoreAccess.Request<T> request) {
		return attempt(RequestKind.READ, request);
	}

	/**
	 * Send a request to the store once.
	 */
	public <T extends @Nullable Object> CompletionStage<T> attempt(RequestKind kind, StoreAccess.Request<T> request) {
		return attempt(() -> this.store.ask(kind, request));
	}

	/**
	 * Try once to write several entries.
	 * @param refused returns the answers for an entry that the store will never accept
	 * @return completes with the answers, in the order of the entries
	 */
	<E, T extends @Nullable Object> CompletionStage<List<T>> attempt(List<E> entries,
			StoreAccess.EntryRequest<E, T> request, BiFunction<E, StoreRefusedException, List<T>> refused) {
		return attempt(RequestKind.WRITE, entries, request, refused);
	}

	private <E, T extends @Nullable Object> CompletionStage<List<T>> attempt(RequestKind kind, List<E> entries,
			StoreAccess.EntryRequest<E, T> request, BiFunction<E, StoreRefusedException, List<T>> refused) {
		return entries.isEmpty() ? CompletableFuture.completedStage(List.of())
				: attempt(() -> this.store.ask(kind, entries, request, (entry, refusal) -> {
					List<T> answers = refused.apply(entry, refusal);
					this.warnings.warn(() -> "The process store of hub '%s' refuses a process: %s"
						.formatted(this.context.hubId(), ErrorText.withRoot(refusal)));
					return answers;
				}));
	}

	private <T extends @Nullable Object> CompletionStage<T> attempt(Supplier<T> task) {
		return CompletableFuture.supplyAsync(task, this.store.executor()).whenCompleteAsync((answer, failure) -> {
			if (failure != null) {
				this.warnings.warn(() -> "The process store of hub '%s' does not answer, and is asked again: %s"
					.formatted(this.context.hubId(), ErrorText.withRoot(FailureCode.unwrap(failure))));
			}
		}, this.context.background());
	}

}
