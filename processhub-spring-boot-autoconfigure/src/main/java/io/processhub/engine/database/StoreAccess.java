/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.database;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

import io.processhub.engine.support.HubContext;
import io.processhub.logging.EscapingLog;
import io.processhub.store.EntryLockedException;
import io.processhub.store.EntryRefusedException;
import io.processhub.store.ProcessStore;
import io.processhub.store.StoreTransaction;

/**
 * Sends blocking requests to the store, and tracks their {@linkplain StoreLag lag}. If
 * one entry of a batch is refused or locked, the other entries are not affected.
 */
public final class StoreAccess {

	private static final Log logger = EscapingLog.of(StoreAccess.class);

	/**
	 * The lag at which a warning is logged.
	 */
	private static final Duration WARNING_LAG = Duration.ofSeconds(5);

	private final HubContext context;

	private final @Nullable ProcessStore store;

	private final Executor executor;

	private final InDoubtCommits commits = new InDoubtCommits();

	private final AcknowledgedSaves saves = new AcknowledgedSaves();

	private final AtomicLong failures = new AtomicLong();

	private final StoreLag lag;

	private final BatchSplitter splitter;

	private boolean watching;

	private boolean warned;

	public StoreAccess(HubContext context, @Nullable ProcessStore store, Executor executor) {
		this.context = context;
		this.store = store;
		this.executor = executor;
		this.lag = new StoreLag(context::now);
		this.splitter = new BatchSplitter(context, executor);
	}

	public InDoubtCommits commits() {
		return this.commits;
	}

	public AcknowledgedSaves saves() {
		return this.saves;
	}

	/**
	 * Return the number of requests that have failed for another reason than one of their
	 * entries.
	 */
	public long failures() {
		return this.failures.get();
	}

	public boolean isPresent() {
		return this.store != null;
	}

	/**
	 * Return the executor for blocking requests to the store.
	 */
	public Executor executor() {
		return this.executor;
	}

	/**
	 * Send a request to the store, and wait for the result.
	 */
	public <T extends @Nullable Object> T execute(RequestKind kind, Request<T> request) {
		ProcessStore current = this.store;
		if (current == null) {
			throw new IllegalStateException("Hub '" + this.context.hubId() + "' has no store");
		}
		this.lag.began(kind);
		watchLater();
		Consumer<RequestKind> end = this.lag::failed;
		try {
			T result = request.execute(current);
			end = this.lag::succeeded;
			return result;
		}
		catch (EntryRefusedException | EntryLockedException ex) {
			end = (ex instanceof EntryLockedException) ? this.lag::locked : this.lag::succeeded;
			throw ex;
		}
		catch (RuntimeException ex) {
			this.failures.incrementAndGet();
			throw ex;
		}
		finally {
			end.accept(kind);
		}
	}

	/**
	 * Send a request for a batch of entries, and wait for the store. A batch that meets a
	 * lock is {@linkplain BatchSplitter split and retried} after this method has
	 * returned. These retries do not count towards the lag.
	 * @param outcomes receives each entry in exactly one part, on a thread of the store
	 */
	public <E, T> void execute(RequestKind kind, List<E> entries, EntryRequest<E, T> request,
			Consumer<BatchPart<E, T>> outcomes) {
		this.splitter.execute(entries,
				(some, afterLock) -> afterLock ? request.execute(Objects.requireNonNull(this.store), some)
						: execute(kind, (store) -> request.execute(store, some)),
				outcomes);
	}

	/**
	 * Send a request that does not affect the {@linkplain #lag() lag}. Used for the
	 * probes of {@code StoreReachability}, whose success would otherwise reset the lag
	 * and hide that saves are failing.
	 */
	void executeUntracked(Request<?> request) {
		if (this.store != null) {
			request.execute(this.store);
		}
	}

	/**
	 * Return whether a write has succeeded since the given reading of the monotonic
	 * clock.
	 */
	boolean hasWrittenSince(long time) {
		return this.lag.hasWrittenSince(time);
	}

	/**
	 * Return the transaction that the calling thread has open on the store.
	 */
	public @Nullable StoreTransaction transaction() {
		return (this.store != null) ? this.store.transaction() : null;
	}

	public boolean isInTransaction() {
		return this.store != null && this.store.isInTransaction();
	}

	private synchronized void watchLater() {
		if (!this.watching) {
			this.watching = true;
			this.context.pollLater(WARNING_LAG, this::watch);
		}
	}

	/**
	 * Log once when the lag exceeds the threshold, and once when it has recovered.
	 */
	private void watch() {
		Duration lag = lag();
		boolean late = lag.compareTo(WARNING_LAG) >= 0;
		boolean changed;
		synchronized (this) {
			changed = this.warned != late;
			this.warned = late;
			this.watching = late || this.lag.isWaiting();
			if (this.watching) {
				this.context.pollLater(WARNING_LAG, this::watch);
			}
		}
		if (changed && late) {
			logger.warn(
					"Requests to the process store of hub '%s' have not succeeded for %d s. Saves and starts of STORE processes are blocked until they do"
						.formatted(this.context.hubId(), lag.toSeconds()));
		}
		else if (changed) {
			logger.info("Requests to the process store of hub '%s' succeed again".formatted(this.context.hubId()));
		}
	}

	/**
	 * Return how long requests have been waiting for the store.
	 * @return the longest lag of reads and writes, or zero if no request is waiting
	 */
	public Duration lag() {
		return this.lag.get();
	}

	/**
	 * A request to the store.
	 *
	 * @param <T> the type of the result
	 */
	@FunctionalInterface
	public interface Request<T extends @Nullable Object> {

		T execute(ProcessStore store);

	}

	/**
	 * A request to the store for a batch of entries.
	 *
	 * @param <E> the type of the entries
	 * @param <T> the type of the results
	 */
	@FunctionalInterface
	public interface EntryRequest<E, T extends @Nullable Object> {

		Collection<T> execute(ProcessStore store, List<E> entries);

	}

}
