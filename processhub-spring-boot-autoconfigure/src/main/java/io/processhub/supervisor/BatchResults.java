/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

import io.processhub.time.HubScheduler;
import io.processhub.time.HubScheduler.Cancellable;

/**
 * Collects the asynchronous results of an operation on several processes. Thread-safe.
 *
 * @param <V> the type of the results
 */
final class BatchResults<V> {

	private final Map<String, V> results = new HashMap<>(2);

	private final CompletableFuture<Map<String, V>> outcome = new CompletableFuture<>();

	/**
	 * The number of outstanding results, plus one until {@link #seal()} is called, so
	 * that the batch cannot complete while processes are still being added.
	 */
	private int pending = 1;

	/**
	 * Register one more outstanding result.
	 */
	synchronized void expect() {
		this.pending++;
	}

	/**
	 * Add the result for a process.
	 * @return {@code false} if the batch has already completed, so that the result is
	 * ignored
	 */
	boolean add(String id, V result) {
		synchronized (this) {
			if (this.pending == 0) {
				return false;
			}
			this.results.put(id, result);
		}
		skip();
		return true;
	}

	/**
	 * Count down one outstanding result without adding a value.
	 */
	void skip() {
		synchronized (this) {
			if (this.pending == 0) {
				return;
			}
			this.pending--;
			if (this.pending > 0) {
				return;
			}
		}
		this.outcome.complete(this.results);
	}

	/**
	 * Complete the batch with the results that have arrived so far.
	 */
	void completeNow() {
		synchronized (this) {
			this.pending = Math.min(this.pending, 1);
		}
		skip();
	}

	/**
	 * Declare that no more processes will be added.
	 * @return a future that completes when all results have arrived
	 */
	CompletableFuture<Map<String, V>> seal() {
		skip();
		return this.outcome;
	}

	/**
	 * Declare that no more processes will be added, and start a timeout.
	 * @return a future that completes when all results have arrived, or with the partial
	 * results after the timeout
	 */
	CompletableFuture<Map<String, V>> seal(HubScheduler scheduler, Duration timeout) {
		skip();
		if (!this.outcome.isDone()) {
			Cancellable timer = scheduler.schedule(timeout, this::completeNow);
			this.outcome.whenComplete((all, failure) -> timer.cancel());
		}
		return this.outcome;
	}

	CompletableFuture<Map<String, V>> outcome() {
		return this.outcome;
	}

}
