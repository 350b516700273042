/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.work;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

import org.apache.commons.logging.Log;

import io.processhub.logging.EscapingLog;
import io.processhub.time.HubScheduler;

/**
 * Runs user code for a hub on virtual threads. Virtual threads are not time-sliced, so a
 * few that compute or are pinned can occupy all carrier threads. Once that has happened,
 * each {@linkplain GroupedTask group} runs on a few platform threads of its own, and uses
 * virtual threads only while those are busy. The number of concurrent tasks is unlimited
 * in both modes.
 */
public final class VirtualWorkerPool implements Executor {

	private static final Log logger = EscapingLog.of(VirtualWorkerPool.class);

	/**
	 * The carriers are starved if a virtual thread does not begin between two checks.
	 */
	static final Duration CHECK_INTERVAL = Duration.ofMillis(200);

	private final Executor virtual;

	private final ThreadFactory platform;

	private final int threadsPerGroup;

	private final HubScheduler scheduler;

	private final Runnable clear;

	private final Map<Object, GroupPool> pools = new ConcurrentHashMap<>();

	/**
	 * The tasks that have been submitted to virtual threads since the last check.
	 */
	private final Queue<Ticket> recent = new ConcurrentLinkedQueue<>();

	/**
	 * The tasks that had not begun at the last check. Guarded by this object's monitor.
	 */
	private final List<Ticket> waiting = new ArrayList<>();

	private final AtomicBoolean checkScheduled = new AtomicBoolean();

	private volatile boolean starved;

	private volatile boolean closed;

	/**
	 * Create a pool.
	 * @param virtual starts a virtual thread for each task
	 * @param platform creates the platform threads
	 * @param threadsPerGroup the number of platform threads for each group
	 * @param scheduler schedules the checks for starvation
	 * @param clear clears the thread-local values that the previous task has left on a
	 * platform thread
	 */
	public VirtualWorkerPool(Executor virtual, ThreadFactory platform, int threadsPerGroup, HubScheduler scheduler,
			Runnable clear) {
		this.virtual = virtual;
		this.platform = platform;
		this.threadsPerGroup = threadsPerGroup;
		this.scheduler = scheduler;
		this.clear = clear;
	}

	@Override
	public void execute(Runnable task) {
		if (this.starved && !this.closed) {
			poolOf(task).execute(task);
			return;
		}
		Ticket ticket = new Ticket(task);
		this.virtual.execute(ticket);
		this.recent.add(ticket);
		checkLater();
	}

	private GroupPool poolOf(Runnable task) {
		return this.pools.computeIfAbsent(GroupedTask.groupOf(task), (group) -> new GroupPool());
	}

	private void checkLater() {
		if (!this.checkScheduled.get() && this.checkScheduled.compareAndSet(false, true)) {
			this.scheduler.schedule(CHECK_INTERVAL, this::check);
		}
	}

	private synchronized void check() {
		this.checkScheduled.set(false);
		this.waiting.removeIf(Ticket::isTaken);
		if (!this.starved && !this.waiting.isEmpty()) {
			this.starved = true;
			logger.info(
					"Virtual threads have waited %d ms for a carrier thread. From now on, each process type uses %d platform threads before it uses virtual threads"
						.formatted(CHECK_INTERVAL.toMillis(), this.threadsPerGroup));
		}
		if (!this.starved && !this.recent.isEmpty()) {
			// The tasks that have begun may starve the other virtual threads of the
			// application
			Ticket probe = new Ticket(() -> {
			});
			this.virtual.execute(probe);
			this.waiting.add(probe);
		}
		for (Ticket ticket = this.recent.poll(); ticket != null; ticket = this.recent.poll()) {
			if (!Ticket.isTaken(ticket)) {
				this.waiting.add(ticket);
			}
		}
		if (this.starved && !this.closed) {
			this.waiting.forEach((ticket) -> poolOf(ticket).execute(ticket));
			this.waiting.clear();
		}
		else if (!this.waiting.isEmpty()) {
			checkLater();
		}
	}

	/**
	 * Stop the platform threads.
	 * @param shutdown shuts down one pool, with or without interrupts
	 */
	public synchronized void shutdown(Consumer<ExecutorService> shutdown) {
		this.closed = true;
		this.pools.values().forEach((pool) -> shutdown.accept(pool.threads));
	}

	/**
	 * The platform threads of one group. A task that has to queue for them also gets a
	 * virtual thread, and runs on whichever thread is available first.
	 */
	private final class GroupPool {

		private final WorkerPool threads = WorkerPool.forOneGroup(VirtualWorkerPool.this.threadsPerGroup, 0,
				VirtualWorkerPool.this.platform, VirtualWorkerPool.this.scheduler, VirtualWorkerPool.this.clear);

		private final AtomicInteger unfinished = new AtomicInteger();

		void execute(Runnable task) {
			Ticket ticket = new Ticket(() -> {
				try {
					task.run();
				}
				finally {
					this.unfinished.decrementAndGet();
				}
			});
			boolean busy = this.unfinished.incrementAndGet() > this.threads.threads();
			this.threads.execute(ticket);
			if (busy) {
				VirtualWorkerPool.this.virtual.execute(ticket);
				dropTakenTickets();
			}
		}

		/**
		 * Keep the queue from growing while all platform threads hang.
		 */
		private void dropTakenTickets() {
			Queue<Runnable> queue = this.threads.getQueue();
			for (Runnable head = queue.peek(); Ticket.isTaken(head); head = queue.peek()) {
				queue.remove(head);
			}
		}

	}

}
