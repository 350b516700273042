/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.store;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.stream.Collectors;

import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

import io.processhub.ProcessError;
import io.processhub.ProcessUnavailableException;
import io.processhub.engine.protocol.FailureCode;
import io.processhub.engine.support.HubContext;
import io.processhub.logging.ErrorText;
import io.processhub.logging.RateLimitedLog;
import io.processhub.store.EntryRefusedException;
import io.processhub.store.RemoveRequest;
import io.processhub.store.StoreRefusedException;
import io.processhub.supervisor.definition.ProcessType;
import io.processhub.time.Backoff;

/**
 * Sends requests to the store asynchronously, on threads that may block, and optionally
 * retries them when they fail.
 */
public final class StoreRequests {

	private static final Log logger = LogFactory.getLog(StoreRequests.class);

	private static final Backoff BACKOFF = Backoff.fixed(Duration.ofSeconds(1));

	private static final Backoff REFUSED_BACKOFF = Backoff.fixed(Duration.ofSeconds(30));

	/**
	 * How long a request is retried on behalf of a caller. Longer than the default call
	 * timeout.
	 */
	private static final Duration CALLER_RETRY_TIMEOUT = Duration.ofMinutes(1);

	private final HubContext context;

	private final StoreAccess store;

	private final boolean used;

	private final RateLimitedLog warnings;

	private final ProjectedRows projected;

	public StoreRequests(HubContext context, StoreAccess store, Collection<ProcessType> types,
			ProjectedRows projected) {
		this.projected = projected;
		this.context = context;
		this.store = store;
		this.used = store.isPresent() && types.stream().anyMatch((type) -> type.isStored());
		this.warnings = new RateLimitedLog(logger, context.scheduler()::nanoTime);
	}

	/**
	 * Return whether there is a store and at least one process type uses it.
	 */
	boolean isUsed() {
		return this.used;
	}

	/**
	 * Return whether the store is responsive, which means that its lag is less than a
	 * second.
	 */
	boolean isResponsive() {
		return this.store.lag().compareTo(BACKOFF.maxDelay()) < 0;
	}

	/**
	 * Query the store, and retry until it responds. A refused query is retried after a
	 * longer delay, in case an operator has removed the cause.
	 */
	<T extends @Nullable Object> CompletionStage<T> retryUntilDone(StoreAccess.Request<T> request) {
		return retry(() -> attempt(request), Long.MAX_VALUE);
	}

	/**
	 * Write a batch of entries, and retry until the store responds.
	 * @param refused the results to use for an entry that the store refuses permanently
	 * @return completes with the results, in the order of the entries
	 */
	<E, T extends @Nullable Object> CompletionStage<List<T>> retryUntilDone(List<E> entries,
			StoreAccess.EntryRequest<E, T> request, List<T> refused) {
		return retry(() -> attempt(entries, request, ofEntry(refused)), Long.MAX_VALUE);
	}

	ProjectedRows projected() {
		return this.projected;
	}

	InDoubtCommits commits() {
		return this.store.commits();
	}

	/**
	 * Query the store once, on behalf of a waiting caller.
	 * @return completes with the result, or fails with a
	 * {@link ProcessUnavailableException} if the query fails
	 */
	public <T> CompletionStage<T> forCaller(StoreAccess.Request<T> request) {
		return CompletableFuture.supplyAsync(() -> this.store.execute(RequestKind.READ, request), this.store.executor())
			.handleAsync((result, failure) -> (failure != null) ? unavailable(failure) : result,
					this.context.background());
	}

	/**
	 * Remove processes from the store, retrying without a time limit.
	 * @return the errors of projections, which are retried in the background; completes
	 * when the other processes have been removed, except for those that the store refuses
	 */
	CompletionStage<List<ProcessError>> remove(List<RemoveRequest> processes) {
		if (!this.projected.isUsed()) {
			return removeRows(processes).thenApply((done) -> List.of());
		}
		return retry(() -> this.projected.remove(processes), Long.MAX_VALUE).thenCompose((result) -> {
			Set<String> failed = result.errors().stream().map(ProcessError::id).collect(Collectors.toSet());
			if (!failed.isEmpty()) {
				this.context.pollLater(REFUSED_BACKOFF.maxDelay(),
						() -> remove(processes.stream().filter((each) -> failed.contains(each.id())).toList()));
			}
			// This step remains necessary, for the tombstones of incarnations that have
			// no row
			return removeRows(processes.stream().filter((each) -> !failed.contains(each.id())).toList())
				.thenApply((done) -> result.errors());
		});
	}

	private CompletionStage<Void> removeRows(List<RemoveRequest> processes) {
		return retryUntilDone(processes, (store, some) -> {
			store.remove(this.context.hubId(), some);
			return List.of();
		}, List.of()).thenApply((done) -> null);
	}

	/**
	 * Send a batch request with retries, like {@link #retryUntilDone}, on behalf of a
	 * waiting caller. Fails if the store refuses the whole request, or after
	 * {@link #CALLER_RETRY_TIMEOUT}.
	 */
	<E, T extends @Nullable Object> CompletionStage<List<T>> retryForCaller(RequestKind kind, List<E> entries,
			StoreAccess.EntryRequest<E, T> request, List<T> refused) {
		return retry(() -> attempt(kind, entries, request, ofEntry(refused)),
				this.context.now() + CALLER_RETRY_TIMEOUT.toNanos())
			.exceptionally(this::unavailable);
	}

	private <T> T unavailable(Throwable failure) {
		Throwable cause = FailureCode.unwrap(failure);
		throw new ProcessUnavailableException(this.context.hubId(), null, "The process store of hub '%s' has failed: %s"
			.formatted(this.context.hubId(), ErrorText.rootMessage(cause)), cause);
	}

	/**
	 * Return a handler for a {@code StoreRefusedException}. If the store has refused a
	 * single entry of a batch, the handler returns the given results for that entry. If
	 * it has refused the whole request, the handler rethrows the exception.
	 */
	private static <E, T extends @Nullable Object> BiFunction<E, StoreRefusedException, List<T>> ofEntry(
			List<T> results) {
		return (entry, refusal) -> {
			if (refusal instanceof EntryRefusedException) {
				return results;
			}
			throw refusal;
		};
	}

	private <T extends @Nullable Object> CompletionStage<T> retry(Supplier<CompletionStage<T>> attempt, long deadline) {
		return attempt.get().handle((result, failure) -> {
			if (failure == null) {
				return CompletableFuture.completedStage(result);
			}
			boolean refused = FailureCode.unwrap(failure) instanceof StoreRefusedException;
			if (deadline != Long.MAX_VALUE && (refused || this.context.now() >= deadline)) {
				return CompletableFuture.<T>failedStage(failure);
			}
			return this.context.retry(refused ? REFUSED_BACKOFF : BACKOFF, () -> retry(attempt, deadline));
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
		return attempt(() -> this.store.execute(kind, request));
	}

	/**
	 * Write a batch of entries once, without retrying.
	 * @param refused supplies the results for an entry that the store refuses permanently
	 * @return completes with the results, in the order of the entries
	 */
	<E, T extends @Nullable Object> CompletionStage<List<T>> attempt(List<E> entries,
			StoreAccess.EntryRequest<E, T> request, BiFunction<E, StoreRefusedException, List<T>> refused) {
		return attempt(RequestKind.WRITE, entries, request, refused);
	}

	private <E, T extends @Nullable Object> CompletionStage<List<T>> attempt(RequestKind kind, List<E> entries,
			StoreAccess.EntryRequest<E, T> request, BiFunction<E, StoreRefusedException, List<T>> refused) {
		return entries.isEmpty() ? CompletableFuture.completedStage(List.of())
				: attempt(() -> this.store.execute(kind, entries, request, (entry, refusal) -> {
					List<T> results = refused.apply(entry, refusal);
					this.warnings.warn(() -> "The process store of hub '%s' refuses a process: %s"
						.formatted(this.context.hubId(), ErrorText.withRoot(refusal)));
					return results;
				}));
	}

	private <T extends @Nullable Object> CompletionStage<T> attempt(Supplier<T> task) {
		return CompletableFuture.supplyAsync(task, this.store.executor()).whenCompleteAsync((result, failure) -> {
			if (failure != null) {
				this.warnings
					.warn(() -> "The process store of hub '%s' does not respond, and the request is retried: %s"
						.formatted(this.context.hubId(), ErrorText.withRoot(FailureCode.unwrap(failure))));
			}
		}, this.context.background());
	}

}
