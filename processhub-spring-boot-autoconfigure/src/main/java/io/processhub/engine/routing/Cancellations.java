/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.routing;

import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

import io.processhub.engine.support.HubContext;
import io.processhub.time.HubScheduler.Cancellable;

/**
 * Notifies a handler when the call that it is handling is cancelled or times out, if the
 * handler has asked for that through {@link #watch}. The correlation id alone identifies
 * a call across nodes, because each node starts its ids at a different random value.
 */
final class Cancellations {

	/**
	 * The number of cancelled calls that are remembered for handlers that start to watch
	 * only after the cancellation.
	 */
	private static final int MAX_CANCELLED = 10_000;

	private final HubContext context;

	private final Executor continuations;

	private final Map<Long, Watch> watched = new HashMap<>();

	private final Set<Long> cancelled = new LinkedHashSet<>();

	Cancellations(HubContext context, Executor continuations) {
		this.context = context;
		this.continuations = continuations;
	}

	/**
	 * Return a future that completes when the call is cancelled or times out.
	 * @param deadline the caller's deadline on the monotonic clock
	 */
	synchronized CompletableFuture<Void> watch(long call, long deadline) {
		long left = deadline - this.context.now();
		if (left <= 0 || this.cancelled.contains(call)) {
			return CompletableFuture.completedFuture(null);
		}
		return this.watched
			.computeIfAbsent(call,
					(key) -> new Watch(new CompletableFuture<>(), deadline,
							this.context.scheduler().schedule(Duration.ofNanos(left), () -> end(call, true))))
			.future();
	}

	void cancel(long call) {
		synchronized (this) {
			if (this.cancelled.add(call) && this.cancelled.size() > MAX_CANCELLED) {
				this.cancelled.remove(this.cancelled.iterator().next());
			}
		}
		end(call, true);
	}

	synchronized boolean isCancelled(long call) {
		return this.cancelled.contains(call);
	}

	/**
	 * Stop watching a call because it has completed.
	 */
	void ended(long call) {
		end(call, false);
	}

	private void end(long call, boolean cancelled) {
		Watch watch;
		synchronized (this) {
			watch = this.watched.remove(call);
		}
		if (watch != null) {
			watch.timer().cancel();
			if (cancelled || this.context.now() - watch.deadline() >= 0) {
				watch.future().completeAsync(() -> null, this.continuations);
			}
		}
	}

	private record Watch(CompletableFuture<Void> future, long deadline, Cancellable timer) {

	}

}
