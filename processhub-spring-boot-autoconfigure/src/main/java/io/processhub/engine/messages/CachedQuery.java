/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.messages;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

import org.jspecify.annotations.Nullable;

import io.processhub.engine.support.CoalescingTask;
import io.processhub.engine.support.HubContext;
import io.processhub.store.MessageStore;
import io.processhub.time.Backoff;

/**
 * The last result of a query of the store, which is repeated only on request.
 * Thread-safe.
 *
 * @param <T> the type of the result
 */
public final class CachedQuery<T> {

	private static final Backoff BACKOFF = Backoff.fixed(Duration.ofSeconds(1));

	private final CoalescingTask loading;

	private volatile @Nullable T value;

	private long invalidations;

	private final HubContext context;

	private final MessageTable table;

	private final Function<MessageStore, T> query;

	private final Runnable onChange;

	public CachedQuery(HubContext context, MessageTable table, Function<MessageStore, T> query, Runnable onChange) {
		this.context = context;
		this.table = table;
		this.query = query;
		this.onChange = onChange;
		this.loading = new CoalescingTask(this.context.background(), "Reading the status of messages", this::load);
	}

	/**
	 * Return the result, or {@code null} if there has been none since the last
	 * invalidation.
	 */
	public @Nullable T get() {
		return this.value;
	}

	/**
	 * Discard the result, and repeat the query until it succeeds.
	 */
	public void invalidate() {
		synchronized (this) {
			this.invalidations++;
			this.value = null;
		}
		refresh();
	}

	/**
	 * Repeat the query, and keep the old result in the meantime.
	 */
	public void refresh() {
		this.loading.trigger();
	}

	private CompletionStage<Void> load() {
		if (this.table.isClosed()) {
			return CompletableFuture.completedStage(null);
		}
		long before = invalidations();
		return this.table.query((store, hub) -> this.query.apply(this.table.store())).thenAcceptAsync((result) -> {
			if (update(result, before)) {
				this.onChange.run();
			}
		}, this.context.background()).exceptionallyCompose((failure) -> this.context.retry(BACKOFF, this::load));
	}

	private synchronized long invalidations() {
		return this.invalidations;
	}

	private synchronized boolean update(T result, long expectedInvalidations) {
		if (this.invalidations != expectedInvalidations || result.equals(this.value)) {
			return false;
		}
		this.value = result;
		return true;
	}

}
