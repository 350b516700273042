/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.processhub.time.HubScheduler;
import io.processhub.work.WorkerPool;
import io.processhub.work.WorkerThreads;

/**
 * The threads of the hubs. They are no beans of their own, so that the application keeps
 * the task executor that Spring Boot makes for it.
 */
final class HubExecutors implements AutoCloseable {

	/**
	 * How many requests the store of processes gets at a time.
	 */
	static final int STORE_THREADS = 4;

	private static final long STORE_PATIENCE_SECONDS = 2;

	private static final String WORKER = "processhub-worker-";

	private static final String LOOP = "processhub-loop-";

	private final Function<String, Executor> makeWorkers;

	private final Map<String, Executor> workers = new ConcurrentHashMap<>();

	private final Map<String, Executor> continuations = new ConcurrentHashMap<>();

	private final ExecutorService background;

	private final ExecutorService store = threads(STORE_THREADS, "processhub-store-");

	private @Nullable ExecutorService control;

	private final ThreadFactory loopThreads;

	private HubExecutors(Function<String, Executor> makeWorkers, ThreadFactory loopThreads) {
		this.makeWorkers = makeWorkers;
		this.background = threads(Math.max(2, Runtime.getRuntime().availableProcessors()), "processhub-background-");
		this.loopThreads = loopThreads;
	}

	static HubExecutors platformThreads(int workerThreads, HubScheduler scheduler) {
		ThreadBindings bindings = new ThreadBindings(Thread.currentThread().getContextClassLoader());
		return new HubExecutors((name) -> new WorkerPool(workerThreads, WORKER + name + "-", scheduler, bindings),
				WorkerThreads.platform(LOOP));
	}

	static HubExecutors virtualThreads() {
		return new HubExecutors((name) -> {
			ThreadFactory threads = WorkerThreads.virtual(WORKER + name + "-");
			return (task) -> threads.newThread(task).start();
		}, WorkerThreads.virtual(LOOP));
	}

	/**
	 * Return what runs user code. Each hub has threads of its own, so that handlers which
	 * block those of one hub hold up no other.
	 * @return the executor
	 */
	Executor workers(String hub) {
		return this.workers.computeIfAbsent(hub, this.makeWorkers);
	}

	/**
	 * Return what runs user code that goes on with answers. Handlers that block all
	 * workers do not hold it up.
	 * @return the executor
	 */
	Executor continuations(String hub) {
		return this.continuations.computeIfAbsent(hub, (id) -> this.makeWorkers.apply(id + "-answers"));
	}

	/**
	 * Return what runs the work of the hubs themselves, which does not block.
	 * @return the executor
	 */
	Executor background() {
		return this.background;
	}

	/**
	 * Return what asks the store of processes, which blocks.
	 * @return the executor
	 */
	Executor store() {
		return this.store;
	}

	/**
	 * Return what handles coordination messages, which may block for a short while.
	 * @param threads how many are handled at a time
	 * @return the executor, the same each time
	 */
	synchronized Executor control(int threads) {
		ExecutorService current = this.control;
		if (current == null) {
			current = threads(threads, "processhub-control-");
			this.control = current;
		}
		return current;
	}

	/**
	 * Return what makes the threads of processes that are loops.
	 * @return the thread factory
	 */
	ThreadFactory loopThreads() {
		return this.loopThreads;
	}

	@Override
	public void close() {
		Stream.of(this.workers, this.continuations).flatMap((pools) -> pools.values().stream()).forEach((executor) -> {
			if (executor instanceof ExecutorService pool) {
				pool.shutdownNow();
			}
		});
		this.background.shutdownNow();
		this.store.shutdownNow();
		synchronized (this) {
			if (this.control != null) {
				this.control.shutdownNow();
			}
		}
		awaitStore();
	}

	/**
	 * Let no request reach the database of an application that has ended, unless it
	 * hangs.
	 */
	private void awaitStore() {
		try {
			this.store.awaitTermination(STORE_PATIENCE_SECONDS, TimeUnit.SECONDS);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

	private static ExecutorService threads(int threads, String prefix) {
		ThreadPoolExecutor pool = new ThreadPoolExecutor(threads, threads, 60, TimeUnit.SECONDS,
				new LinkedBlockingQueue<>(), WorkerThreads.platform(prefix));
		pool.allowCoreThreadTimeOut(true);
		return pool;
	}

}
