/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.work;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

import org.jspecify.annotations.Nullable;

import io.processhub.time.HubScheduler;

/**
 * The thread pool that runs user code for a hub when the application does not use virtual
 * threads. Threads that are blocked on a request to a hub, or that
 * {@linkplain HungWorkers hang}, do not count towards the pool size: while tasks are
 * queued, the pool adds threads to compensate for them. No {@linkplain GroupedTask group
 * of tasks} can starve the others.
 */
public final class WorkerPool extends ThreadPoolExecutor {

	/**
	 * The maximum number of threads that are added to compensate for blocked ones.
	 */
	static final int MAX_REPLACED = 2000;

	/**
	 * The maximum number of threads that are added for hung ones. A reserve pool adds a
	 * quarter as many.
	 */
	static final int MAX_ADDED_FOR_HUNG = 256;

	private static final Duration KEEP_ALIVE = Duration.ofMinutes(1);

	private static final Duration CHECK_INTERVAL = Duration.ofMillis(10);

	private static final Duration SHRINK_INTERVAL = Duration.ofSeconds(10);

	private final int threads;

	private final int maxAddedForHung;

	private final HungWorkers hung = new HungWorkers();

	private final WorkQueue queue;

	private final HubScheduler scheduler;

	private final Runnable clear;

	private final Set<Worker> workers;

	private final @Nullable ReserveThreads reserve;

	private final AtomicBoolean checkScheduled = new AtomicBoolean();

	private final AtomicBoolean shrinking = new AtomicBoolean();

	/**
	 * Create a pool.
	 * @param threads the maximum number of threads that are not blocked on a hub
	 * @param prefix the prefix of the thread names
	 * @param scheduler schedules the checks for blocked threads
	 * @param clear clears the thread-local values that the previous task has left on the
	 * calling thread
	 */
	public WorkerPool(int threads, String prefix, HubScheduler scheduler, Runnable clear) {
		this(threads, MAX_ADDED_FOR_HUNG, new WorkQueue(), new WorkerFactory(WorkerThreads.platform(prefix)), scheduler,
				clear, true);
	}

	private WorkerPool(int threads, int maxAddedForHung, WorkQueue queue, WorkerFactory factory, HubScheduler scheduler,
			Runnable clear, boolean withReserve) {
		super(threads, threads, KEEP_ALIVE.toMillis(), TimeUnit.MILLISECONDS, queue, factory);
		allowCoreThreadTimeOut(true);
		this.threads = threads;
		this.maxAddedForHung = maxAddedForHung;
		this.queue = queue;
		this.workers = factory.workers;
		this.scheduler = scheduler;
		this.clear = clear;
		this.reserve = withReserve ? new ReserveThreads(queue, threads,
				(size) -> forOneGroup(size, maxAddedForHung / 4, factory.threads, scheduler, clear)) : null;
	}

	/**
	 * Create a pool for the tasks of one group, which needs no reserve.
	 */
	static WorkerPool forOneGroup(int size, int maxAddedForHung, ThreadFactory threads, HubScheduler scheduler,
			Runnable clear) {
		return new WorkerPool(size, maxAddedForHung, new WorkQueue(), new WorkerFactory(threads), scheduler, clear,
				false);
	}

	/**
	 * Return the configured number of threads, without those that compensate for blocked
	 * threads and those of the reserve pools.
	 */
	public int threads() {
		return this.threads;
	}

	@Override
	public void execute(Runnable task) {
		super.execute((this.reserve != null) ? this.reserve.prepare(task) : task);
		scheduleCheckIfCongested();
	}

	private void scheduleCheckIfCongested() {
		if ((this.queue.isCongested() || (this.reserve != null && this.reserve.isActive()))
				&& this.checkScheduled.compareAndSet(false, true)) {
			this.scheduler.schedule(CHECK_INTERVAL, this::checkCongestion);
		}
	}

	private void checkCongestion() {
		this.checkScheduled.set(false);
		int targetSize = targetPoolSize();
		if (targetSize > getMaximumPoolSize() && !isShutdown()) {
			setMaximumPoolSize(targetSize);
			setCorePoolSize(targetSize);
			shrinkLater();
		}
		else if (this.reserve != null && !isShutdown()) {
			this.reserve.update(this.workers);
		}
		scheduleCheckIfCongested();
	}

	private int targetPoolSize() {
		long waiting = this.workers.stream().filter(Worker::isWaiting).count();
		// Add two threads for each hung one, because further tasks are likely to hang too
		int forHung = 2 * this.hung.count(this.workers, this.scheduler.nanoTime());
		return this.threads + (int) Math.min(waiting, MAX_REPLACED) + Math.min(forHung, this.maxAddedForHung);
	}

	private void shrinkLater() {
		if (this.shrinking.compareAndSet(false, true)) {
			this.scheduler.schedule(SHRINK_INTERVAL, this::shrink);
		}
	}

	private void shrink() {
		this.shrinking.set(false);
		int targetSize = targetPoolSize();
		if (targetSize < getMaximumPoolSize()) {
			setCorePoolSize(targetSize);
			setMaximumPoolSize(targetSize);
		}
		if (targetSize > this.threads) {
			shrinkLater();
		}
	}

	@Override
	protected void beforeExecute(Thread thread, Runnable task) {
		Worker.nextTask(GroupedTask.groupOf(task));
		this.clear.run();
		// Check for congestion here as well as in execute(). Idle threads wake one at a
		// time, so the pool may become fully busy only after the last execute() call of a
		// burst
		scheduleCheckIfCongested();
	}

	/**
	 * Shut down this pool and its reserve.
	 * @param shutdown shuts down one pool, with or without interrupts
	 */
	public void shutdown(Consumer<ExecutorService> shutdown) {
		if (this.reserve != null) {
			this.reserve.shutdown(shutdown);
		}
		shutdown.accept(this);
	}

	@Override
	public List<Runnable> shutdownNow() {
		if (this.reserve != null) {
			this.reserve.shutdown(ExecutorService::shutdownNow);
		}
		return super.shutdownNow();
	}

	/**
	 * A thread factory that registers its threads as workers.
	 */
	private static final class WorkerFactory implements ThreadFactory {

		private final Set<Worker> workers = ConcurrentHashMap.newKeySet();

		private final ThreadFactory threads;

		WorkerFactory(ThreadFactory threads) {
			this.threads = threads;
		}

		@Override
		public Thread newThread(Runnable tasks) {
			return this.threads.newThread(() -> Worker.run((worker) -> {
				this.workers.add(worker);
				try {
					tasks.run();
				}
				finally {
					this.workers.remove(worker);
				}
			}));
		}

	}

}
