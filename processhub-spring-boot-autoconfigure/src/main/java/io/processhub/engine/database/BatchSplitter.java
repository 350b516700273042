/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.database;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

import org.apache.commons.logging.Log;

import io.processhub.engine.support.CoalescingTask;
import io.processhub.engine.support.HubContext;
import io.processhub.logging.ErrorText;
import io.processhub.logging.EscapingLog;
import io.processhub.logging.RateLimitedLog;
import io.processhub.store.EntryLockedException;
import io.processhub.store.EntryRefusedException;
import io.processhub.time.Backoff;

/**
 * Keeps an entry that is refused or locked from affecting the rest of its batch. The
 * batch is split in halves until that entry is alone, and the outcome of each part is
 * reported as soon as it is known.
 * <p>
 * A locked entry is retried with backoff until the request has another outcome. Of all
 * the parts that have met a lock, only one is in flight at a time, so any number of
 * locked entries occupy one thread and one connection at most.
 */
final class BatchSplitter {

	private static final Log logger = EscapingLog.of(BatchSplitter.class);

	private static final Backoff BACKOFF = Backoff.exponential(Duration.ofMillis(10), Duration.ofSeconds(1));

	/**
	 * The number of retries after which a lock is logged. They take about five seconds.
	 */
	private static final int RETRIES_BEFORE_WARNING = 11;

	private static final int RETRIES_BETWEEN_WARNINGS = 60;

	private final HubContext context;

	private final RateLimitedLog warnings;

	/**
	 * The halves of batches that have met a lock. They have their own queue, so that they
	 * do not wait behind all entries that are known to be locked.
	 */
	private final Queue<Runnable> halves = new ConcurrentLinkedQueue<>();

	private final Queue<Runnable> retries = new ConcurrentLinkedQueue<>();

	private final CoalescingTask task;

	BatchSplitter(HubContext context, Executor executor) {
		this.context = context;
		this.warnings = new RateLimitedLog(logger, context.scheduler()::nanoTime);
		this.task = new CoalescingTask(executor, "Retrying locked entries", this::runNext);
	}

	/**
	 * Send a batch on the calling thread. The parts that meet a lock continue in the
	 * background.
	 * @param outcomes receives each entry in exactly one part
	 */
	<E, T> void execute(List<E> entries, Attempt<E, T> attempt, Consumer<BatchPart<E, T>> outcomes) {
		new Batch<>(attempt, outcomes).send(entries, false, 0);
	}

	private CompletionStage<?> runNext() {
		for (Queue<Runnable> queue : List.of(this.halves, this.retries)) {
			Runnable next = queue.poll();
			if (next != null) {
				this.task.trigger();
				next.run();
			}
		}
		return CompletableFuture.completedStage(null);
	}

	private void enqueue(Queue<Runnable> queue, Runnable request) {
		queue.add(request);
		this.task.trigger();
	}

	private void retryLater(int retries, EntryLockedException lock, Runnable request) {
		if (retries % RETRIES_BETWEEN_WARNINGS == RETRIES_BEFORE_WARNING) {
			this.warnings.warn(
					() -> "A write of hub '%s' waits for a row of the process store that another transaction has locked: %s"
						.formatted(this.context.hubId(), ErrorText.message(lock)));
		}
		this.context.later(this.context.delay(BACKOFF, retries), () -> enqueue(this.retries, request));
	}

	/**
	 * A blocking request for a part of a batch.
	 *
	 * @param <E> the type of the entries
	 * @param <T> the type of the results
	 */
	@FunctionalInterface
	interface Attempt<E, T> {

		Collection<T> send(List<E> entries, boolean afterLock);

	}

	private final class Batch<E, T> {

		private final Attempt<E, T> attempt;

		private final Consumer<BatchPart<E, T>> outcomes;

		Batch(Attempt<E, T> attempt, Consumer<BatchPart<E, T>> outcomes) {
			this.attempt = attempt;
			this.outcomes = outcomes;
		}

		void send(List<E> entries, boolean afterLock, int retries) {
			BatchPart<E, T> part = sendOnce(entries, afterLock);
			if (part.failure() instanceof EntryRefusedException && entries.size() > 1) {
				split(entries).forEach((half) -> send(half, afterLock, 0));
			}
			else if (part.failure() instanceof EntryLockedException && entries.size() > 1) {
				split(entries).forEach((half) -> enqueue(BatchSplitter.this.halves, () -> send(half, true, 0)));
			}
			else if (part.failure() instanceof EntryLockedException lock) {
				retryLater(retries, lock, () -> send(entries, true, retries + 1));
			}
			else {
				this.outcomes.accept(part);
			}
		}

		private BatchPart<E, T> sendOnce(List<E> entries, boolean afterLock) {
			try {
				return new BatchPart<>(entries, new ArrayList<>(this.attempt.send(entries, afterLock)), null);
			}
			catch (Throwable ex) {
				return new BatchPart<>(entries, List.of(), ex);
			}
		}

		private List<List<E>> split(List<E> entries) {
			// Copy the halves, so that a locked entry does not retain its whole batch
			int half = entries.size() / 2;
			return List.of(List.copyOf(entries.subList(0, half)), List.copyOf(entries.subList(half, entries.size())));
		}

	}

}
