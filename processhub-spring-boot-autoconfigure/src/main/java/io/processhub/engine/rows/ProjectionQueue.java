/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.rows;

import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

import org.springframework.core.NestedExceptionUtils;

import io.processhub.work.GroupedTask;

/**
 * Runs the projection transactions of one type that belong to no handler: removals and
 * rebuilds. A few run at a time, and at most one for each process, so that a blocked
 * transaction neither stops the queue nor fills it with repetitions. Thread-safe.
 */
final class ProjectionQueue {

	private static final int CONCURRENCY = 4;

	private static final int MAX_ATTEMPTS = 10;

	private final Executor executor;

	private final Deque<CompletableFuture<Void>> waiting = new ArrayDeque<>();

	private final Map<String, CompletableFuture<?>> lastById = new ConcurrentHashMap<>();

	private int running;

	ProjectionQueue(Executor executor) {
		this.executor = (task) -> executor.execute(GroupedTask.of(this, task));
	}

	<T> CompletableFuture<T> submit(String id, Supplier<T> transaction) {
		CompletableFuture<Void> ended = new CompletableFuture<>();
		CompletableFuture<?> previous = this.lastById.put(id, ended);
		CompletableFuture<Void> permit = (previous != null) ? previous.thenCompose((done) -> acquire()) : acquire();
		return permit.thenApplyAsync((granted) -> {
			try {
				return runWithRetries(transaction);
			}
			finally {
				this.lastById.remove(id, ended);
				release();
				ended.complete(null);
			}
		}, this.executor);
	}

	/**
	 * Run a transaction, and repeat it if the database has rolled it back in favor of
	 * another. With the gap locks of InnoDB, even the transactions of different processes
	 * can deadlock.
	 */
	private static <T> T runWithRetries(Supplier<T> transaction) {
		for (int attempt = 1;; attempt++) {
			try {
				return transaction.get();
			}
			catch (RuntimeException ex) {
				if (attempt == MAX_ATTEMPTS || !isConflict(ex)) {
					throw ex;
				}
			}
		}
	}

	private static boolean isConflict(Throwable failure) {
		// The class 40 of SQL states means "transaction rollback"
		return NestedExceptionUtils.getRootCause(failure) instanceof SQLException cause
				&& String.valueOf(cause.getSQLState()).startsWith("40");
	}

	boolean contains(String id) {
		return this.lastById.containsKey(id);
	}

	/**
	 * Return a stage that completes when the queued transactions have begun. A scan waits
	 * for this stage before it reads its next page.
	 */
	synchronized CompletionStage<Void> whenStarted() {
		return this.waiting.isEmpty() ? CompletableFuture.completedStage(null) : this.waiting.getLast();
	}

	private synchronized CompletableFuture<Void> acquire() {
		if (this.running < CONCURRENCY) {
			this.running++;
			return CompletableFuture.completedFuture(null);
		}
		this.waiting.add(new CompletableFuture<>());
		return this.waiting.getLast();
	}

	private void release() {
		CompletableFuture<Void> next;
		synchronized (this) {
			next = this.waiting.poll();
			if (next == null) {
				this.running--;
				return;
			}
		}
		next.complete(null);
	}

}
