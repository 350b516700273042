/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.rows;

import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

import io.processhub.ProcessUnavailableException;
import io.processhub.engine.database.AcknowledgedSaves;
import io.processhub.engine.database.BatchPart;
import io.processhub.engine.database.BatchSender;
import io.processhub.engine.database.InDoubtCommits;
import io.processhub.engine.database.RequestCombiner;
import io.processhub.engine.database.RequestKind;
import io.processhub.engine.database.StoreAccess;
import io.processhub.engine.protocol.FailureCode;
import io.processhub.engine.support.HubContext;
import io.processhub.engine.support.NodeReadiness;
import io.processhub.logging.ErrorText;
import io.processhub.logging.EscapingLog;
import io.processhub.logging.RateLimitedLog;
import io.processhub.state.StoreFailures;
import io.processhub.store.EntryLockedException;
import io.processhub.store.EntryRefusedException;
import io.processhub.store.StoreRefusedException;
import io.processhub.supervisor.definition.ProcessType;
import io.processhub.time.Backoff;

/**
 * Sends requests to the store asynchronously, on threads that may block, and optionally
 * retries them when they fail.
 */
public final class StoreRequests {

	private static final Log logger = EscapingLog.of(StoreRequests.class);

	private static final Backoff BACKOFF = Backoff.fixed(Duration.ofSeconds(1));

	static final Backoff REFUSED_BACKOFF = Backoff.fixed(Duration.ofSeconds(30));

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

	private final RowRemover remover;

	public StoreRequests(HubContext context, NodeReadiness readiness, StoreAccess store, Collection<ProcessType> types,
			ProjectedRows projected) {
		this.projected = projected;
		this.remover = new RowRemover(context, readiness, this, projected);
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
		return retry(() -> attempt(request));
	}

	/**
	 * Write a batch of entries, and retry until the store responds.
	 * @return completes with the results in any order, without those of refused entries
	 */
	<E, T> CompletionStage<List<T>> retryUntilDone(List<E> entries, StoreAccess.EntryRequest<E, T> request) {
		return retry(RequestKind.WRITE, entries, request, Long.MAX_VALUE, (done) -> {
		});
	}

	ProjectedRows projected() {
		return this.projected;
	}

	AcknowledgedSaves saves() {
		return this.store.saves();
	}

	/**
	 * Return the number of {@linkplain StoreAccess#failures() failed requests}.
	 */
	long failures() {
		return this.store.failures();
	}

	InDoubtCommits commits() {
		return this.store.commits();
	}

	/**
	 * Send a request on behalf of a waiting caller. The request is repeated only while it
	 * meets a lock, for {@link #CALLER_RETRY_TIMEOUT} at most.
	 * @return completes with the result, or fails with a
	 * {@link ProcessUnavailableException} if the request fails
	 */
	public <T> CompletionStage<T> forCaller(StoreAccess.Request<T> request) {
		long deadline = callerDeadline();
		return whenUnlocked(RequestKind.READ, (store) -> failIfLockedAt(deadline, () -> request.execute(store)))
			.exceptionally(this::unavailable);
	}

	private long callerDeadline() {
		return this.context.now() + CALLER_RETRY_TIMEOUT.toNanos();
	}

	private <T> T failIfLockedAt(long deadline, Supplier<T> request) {
		try {
			return request.get();
		}
		catch (EntryLockedException ex) {
			throw (this.context.now() < deadline) ? ex : new IllegalStateException("A row is still locked", ex);
		}
	}

	/**
	 * Create a sender whose concurrent requests share statements. All of its requests
	 * must be for the same operation.
	 */
	<E, T> BatchSender<E, T> combiningSender(RequestKind kind, Function<E, String> entryId,
			Function<T, String> resultId) {
		return new RequestCombiner<>(this.context, this.store, kind, StoredProcesses.BATCH, entryId, resultId);
	}

	private <E, T> BatchSender<E, T> directSender(RequestKind kind) {
		return (entries, request, outcomes) -> this.store.executor()
			.execute(() -> this.store.execute(kind, entries, request, outcomes));
	}

	RowRemover remover() {
		return this.remover;
	}

	/**
	 * Send a batch request with retries, like {@link #retryUntilDone}, on behalf of a
	 * waiting caller. Fails if the store refuses the whole request, or after
	 * {@link #CALLER_RETRY_TIMEOUT}.
	 */
	<E, T> CompletionStage<List<T>> retryForCaller(RequestKind kind, List<E> entries,
			StoreAccess.EntryRequest<E, T> request) {
		return retryForCaller(kind, entries, request, (part) -> CompletableFuture.completedStage(part.results()));
	}

	<E, T, R> CompletionStage<List<R>> retryForCaller(RequestKind kind, List<E> entries,
			StoreAccess.EntryRequest<E, T> request, Function<BatchPart<E, T>, CompletionStage<List<R>>> done) {
		return retryForCaller(directSender(kind), entries, request, done);
	}

	<E, T, R> CompletionStage<List<R>> retryForCaller(BatchSender<E, T> sender, List<E> entries,
			StoreAccess.EntryRequest<E, T> request, Function<BatchPart<E, T>, CompletionStage<List<R>>> done) {
		long deadline = callerDeadline();
		return retryInParts(sender, entries,
				(store, some) -> failIfLockedAt(deadline, () -> request.execute(store, some)), deadline, done)
			.exceptionally(this::unavailable);
	}

	private <T> T unavailable(Throwable failure) {
		Throwable cause = FailureCode.unwrap(failure);
		throw StoreFailures.toException(this.context.hubId(), null, "The process store of hub '%s' has failed: %s"
			.formatted(this.context.hubId(), ErrorText.rootMessage(cause)), cause);
	}

	/**
	 * Send a batch, and retry the parts that fail until the deadline.
	 * @param done receives each part that has succeeded or is refused
	 */
	<E, T> CompletionStage<List<T>> retry(RequestKind kind, List<E> entries, StoreAccess.EntryRequest<E, T> request,
			long deadline, Consumer<List<E>> done) {
		return retryInParts(kind, entries, request, deadline, (part) -> {
			done.accept(part.entries());
			return CompletableFuture.completedStage(part.results());
		});
	}

	<E, T, R> CompletionStage<List<R>> retryInParts(RequestKind kind, List<E> entries,
			StoreAccess.EntryRequest<E, T> request, long deadline,
			Function<BatchPart<E, T>, CompletionStage<List<R>>> done) {
		return retryInParts(directSender(kind), entries, request, deadline, done);
	}

	private <E, T, R> CompletionStage<List<R>> retryInParts(BatchSender<E, T> sender, List<E> entries,
			StoreAccess.EntryRequest<E, T> request, long deadline,
			Function<BatchPart<E, T>, CompletionStage<List<R>>> done) {
		return inParts(sender, entries, request, (part) -> {
			Throwable failure = part.failure();
			if (failure == null || failure instanceof EntryRefusedException) {
				return done.apply(part);
			}
			if (deadline != Long.MAX_VALUE
					&& (failure instanceof StoreRefusedException || this.context.now() >= deadline)) {
				return CompletableFuture.failedStage(failure);
			}
			return this.context.retry(backoffAfter(failure),
					() -> retryInParts(sender, part.entries(), request, deadline, done));
		});
	}

	<T extends @Nullable Object> CompletionStage<T> retry(Supplier<CompletionStage<T>> attempt) {
		return attempt.get()
			.exceptionallyCompose((failure) -> this.context.retry(backoffAfter(failure), () -> retry(attempt)));
	}

	private static Backoff backoffAfter(Throwable failure) {
		return (FailureCode.unwrap(failure) instanceof StoreRefusedException) ? REFUSED_BACKOFF : BACKOFF;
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
		return CompletableFuture.supplyAsync(() -> this.store.execute(kind, request), this.store.executor())
			.whenCompleteAsync((result, failure) -> warn((failure != null) ? FailureCode.unwrap(failure) : null),
					this.context.background());
	}

	/**
	 * Send a request to the store, and repeat it for as long as it meets a lock.
	 */
	public <T> CompletionStage<T> whenUnlocked(RequestKind kind, StoreAccess.Request<T> request) {
		return this.<Object, T, T>inParts(kind, List.of(request),
				(store, one) -> Collections.singletonList(request.execute(store)),
				(part) -> (part.failure() != null) ? CompletableFuture.failedStage(part.failure())
						: CompletableFuture.completedStage(part.results()))
			.thenApply((results) -> results.get(0));
	}

	/**
	 * Send a batch, and continue with each {@linkplain BatchPart part} of it as soon as
	 * that part has an outcome. Only locked entries are retried.
	 * @return completes with the results of all continuations, in any order
	 */
	public <E, T, R> CompletionStage<List<R>> inParts(RequestKind kind, List<E> entries,
			StoreAccess.EntryRequest<E, T> request, Function<BatchPart<E, T>, CompletionStage<List<R>>> continuation) {
		return inParts(directSender(kind), entries, request, continuation);
	}

	<E, T, R> CompletionStage<List<R>> inParts(BatchSender<E, T> sender, List<E> entries,
			StoreAccess.EntryRequest<E, T> request, Function<BatchPart<E, T>, CompletionStage<List<R>>> continuation) {
		if (entries.isEmpty()) {
			return CompletableFuture.completedStage(List.of());
		}
		PartCollector<E, T, R> parts = new PartCollector<>(entries.size(), this.context.background(), (part) -> {
			warn(part.failure());
			return continuation.apply(part);
		});
		sender.send(entries, request, parts);
		return parts.results();
	}

	/**
	 * Write a batch once, for a periodic task that finds the remaining entries again in
	 * its next round.
	 * @return completes with the results in any order, without those of refused and
	 * locked entries; fails if the store does not respond
	 */
	<E, T> CompletionStage<List<T>> skippingLocked(List<E> entries, StoreAccess.EntryRequest<E, T> request) {
		return this.<E, T, T>inParts(RequestKind.WRITE, entries, (store, some) -> {
			try {
				return request.execute(store, some);
			}
			catch (EntryLockedException ex) {
				if (some.size() > 1) {
					throw ex;
				}
				return List.of();
			}
		}, (part) -> (part.failure() == null || part.failure() instanceof StoreRefusedException)
				? CompletableFuture.completedStage(part.results()) : CompletableFuture.failedStage(part.failure()));
	}

	private void warn(@Nullable Throwable failure) {
		if (failure != null && !(failure instanceof EntryLockedException)) {
			String problem = (failure instanceof EntryRefusedException) ? "refuses a process"
					: "does not respond, and the request is retried";
			this.warnings.warn(() -> "The process store of hub '%s' %s: %s".formatted(this.context.hubId(), problem,
					ErrorText.withRoot(failure)));
		}
	}

}
