/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure.threads;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.processhub.time.HubScheduler;
import io.processhub.work.InterruptPolicy;
import io.processhub.work.LongRunningThreads;
import io.processhub.work.UserThreads;
import io.processhub.work.VirtualWorkerPool;
import io.processhub.work.WorkQueue;
import io.processhub.work.WorkerPool;
import io.processhub.work.WorkerThreads;

/**
 * Holds the executors of the hubs. They are not exposed as individual beans, because an
 * {@code Executor} bean would make Spring Boot's auto-configured task executor back off.
 */
public final class HubExecutors implements AutoCloseable {

	/**
	 * The maximum number of concurrent requests to the process store.
	 */
	public static final int STORE_THREADS = 4;

	private static final long STORE_SHUTDOWN_TIMEOUT_SECONDS = 2;

	private static final String WORKER = "processhub-worker-";

	private static final String LOOP = "processhub-loop-";

	private static final String TASK = "processhub-task-";

	private final Function<String, Executor> executorFactory;

	private final Map<String, Executor> workers = new ConcurrentHashMap<>();

	private final Map<String, Executor> continuations = new ConcurrentHashMap<>();

	private final ExecutorService background;

	private final ExecutorService store = threads(STORE_THREADS, "processhub-store-");

	private @Nullable ExecutorService control;

	private final InterruptPolicy interrupts;

	private final UserThreads userThreads;

	private final List<ExecutorService> taskPools = new ArrayList<>();

	private final Executor tasks;

	private HubExecutors(Function<String, Executor> executorFactory, boolean virtual, InterruptPolicy interrupts) {
		Executor platformTasks = taskPool(WorkerThreads.platform(TASK));
		this.tasks = virtual ? LongRunningThreads.executor(platformTasks, taskPool(WorkerThreads.virtual(TASK)))
				: platformTasks;
		this.executorFactory = executorFactory;
		this.background = threads(Math.max(2, Runtime.getRuntime().availableProcessors()), "processhub-background-");
		ThreadFactory platformLoops = WorkerThreads.platform(LOOP);
		this.interrupts = interrupts;
		this.userThreads = interrupts.userThreads(
				virtual ? LongRunningThreads.factory(platformLoops, WorkerThreads.virtual(LOOP)) : platformLoops);
	}

	private Executor taskPool(ThreadFactory threads) {
		ExecutorService pool = Executors.newCachedThreadPool(threads);
		this.taskPools.add(pool);
		ThreadLocalCleaner cleaner = new ThreadLocalCleaner(Thread.currentThread().getContextClassLoader());
		return (task) -> pool.execute(() -> {
			task.run();
			cleaner.run();
		});
	}

	public static HubExecutors platformThreads(int workerThreads, HubScheduler scheduler, InterruptPolicy interrupts) {
		ThreadLocalCleaner bindings = new ThreadLocalCleaner(Thread.currentThread().getContextClassLoader());
		return new HubExecutors((name) -> new WorkerPool(workerThreads, WORKER + name + "-", scheduler, bindings),
				false, interrupts);
	}

	/**
	 * Create the executors for an application that uses virtual threads.
	 * @param platformThreads the number of platform threads for each process type, once
	 * the carrier threads have been starved
	 */
	public static HubExecutors virtualThreads(int platformThreads, HubScheduler scheduler, InterruptPolicy interrupts) {
		ThreadLocalCleaner bindings = new ThreadLocalCleaner(Thread.currentThread().getContextClassLoader());
		return new HubExecutors((name) -> {
			ThreadFactory virtual = WorkerThreads.virtual(WORKER + name + "-");
			return new VirtualWorkerPool((task) -> virtual.newThread(task).start(),
					WorkerThreads.platform(WORKER + name + "-platform-"), platformThreads, scheduler, bindings);
		}, true, interrupts);
	}

	/**
	 * Return the executor for user code. Each hub has its own threads, so that blocking
	 * handlers in one hub cannot starve another hub.
	 */
	public Executor workers(String hub) {
		return this.workers.computeIfAbsent(hub, this.executorFactory);
	}

	/**
	 * Return the executor for user callbacks that run when a reply arrives. It is
	 * separate from the workers, so that replies are delivered even while all workers are
	 * blocked.
	 */
	public Executor continuations(String hub) {
		return this.continuations.computeIfAbsent(hub, (id) -> this.executorFactory.apply(id + "-answers"));
	}

	/**
	 * Return the executor for the engine's own tasks, which do not block.
	 */
	public Executor background() {
		return this.background;
	}

	/**
	 * Return the executor for blocking calls to the process store.
	 */
	public Executor store() {
		return this.store;
	}

	/**
	 * Return the executor for {@code @HubTask} methods. The executor is unbounded,
	 * because each task limits its own threads.
	 */
	public Executor tasks() {
		return this.tasks;
	}

	/**
	 * Return the shared executor for coordination messages from other nodes, whose
	 * handlers may block briefly.
	 * @param threads the pool size; ignored if an earlier call has already created the
	 * pool
	 */
	public synchronized Executor control(int threads) {
		ExecutorService current = this.control;
		if (current == null) {
			current = threads(threads, "processhub-control-");
			this.control = current;
		}
		return current;
	}

	/**
	 * Return the factory for the dedicated threads of background processes
	 * ({@code HubRunnable}), which also interrupts user code.
	 */
	public UserThreads userThreads() {
		return this.userThreads;
	}

	@Override
	public void close() {
		Consumer<ExecutorService> shutdown = this.interrupts.mayInterrupt() ? ExecutorService::shutdownNow
				: HubExecutors::shutDownWithoutInterrupts;
		Stream.of(this.workers, this.continuations).flatMap((pools) -> pools.values().stream()).forEach((executor) -> {
			if (executor instanceof WorkerPool pool) {
				pool.shutdown(shutdown);
			}
			else if (executor instanceof VirtualWorkerPool pool) {
				pool.shutdown(shutdown);
			}
		});
		this.taskPools.forEach(shutdown);
		this.background.shutdownNow();
		shutdown.accept(this.store);
		synchronized (this) {
			if (this.control != null) {
				this.control.shutdownNow();
			}
		}
		awaitStore();
	}

	/**
	 * Discard the queued tasks of a pool, and let its running tasks end by themselves.
	 */
	private static void shutDownWithoutInterrupts(ExecutorService executor) {
		executor.shutdown();
		if (executor instanceof ThreadPoolExecutor pool) {
			pool.getQueue().clear();
		}
	}

	/**
	 * Wait briefly for store requests in flight, so that none reaches the database after
	 * the application has shut down. A request that hangs is abandoned.
	 */
	private void awaitStore() {
		try {
			this.store.awaitTermination(STORE_SHUTDOWN_TIMEOUT_SECONDS, TimeUnit.SECONDS);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

	/**
	 * Create a pool that prefers the most recently used thread. A store thread tends to
	 * keep its connection, so this also keeps the caches of the database session warm.
	 */
	private static ExecutorService threads(int threads, String prefix) {
		ThreadFactory factory = WorkerThreads.platform(prefix);
		ThreadPoolExecutor pool = new ThreadPoolExecutor(threads, threads, 60, TimeUnit.SECONDS, new WorkQueue(),
				(worker) -> factory.newThread(() -> runUntilClosed(worker)));
		// The queue is unbounded, so only a closed pool rejects tasks
		pool.setRejectedExecutionHandler((task, closed) -> {
			throw new ExecutorClosedException();
		});
		pool.allowCoreThreadTimeOut(true);
		return pool;
	}

	private static void runUntilClosed(Runnable worker) {
		try {
			worker.run();
		}
		catch (ExecutorClosedException ex) {
			// The last task of this thread has tried to submit another
		}
	}

}
