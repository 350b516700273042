/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.work;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

import org.jspecify.annotations.Nullable;

/**
 * A thread that runs user code for a hub. It knows how many requests to hubs its present
 * task has made that are not answered yet, and so whether it waits for one of them.
 *
 * @since 0.1.0
 */
public final class Worker {

	private static final ThreadLocal<@Nullable Worker> CURRENT = new ThreadLocal<>();

	private final Thread thread = Thread.currentThread();

	private volatile Requests requests = new Requests();

	/**
	 * The group of the last task. Other threads may read an outdated value.
	 */
	private @Nullable Object group;

	private Worker() {
	}

	/**
	 * Use the calling thread as a worker.
	 * @param work what is done on it
	 */
	public static void run(Consumer<Worker> work) {
		Worker before = CURRENT.get();
		Worker worker = (before != null) ? before : new Worker();
		CURRENT.set(worker);
		try {
			work.accept(worker);
		}
		finally {
			CURRENT.set(before);
		}
	}

	/**
	 * Note that the calling thread makes a request to a hub.
	 * @return to be told when there is an answer, or {@code null} if the thread is no
	 * worker
	 */
	public static @Nullable Requests request() {
		Worker worker = CURRENT.get();
		if (worker == null) {
			return null;
		}
		Requests requests = worker.requests;
		requests.open.incrementAndGet();
		return requests;
	}

	/**
	 * Begin with another task on this thread, if it is a worker. That does not wait for
	 * what the one before has left open.
	 */
	public static void nextTask() {
		nextTask(null);
	}

	static void nextTask(@Nullable Object group) {
		Worker worker = CURRENT.get();
		if (worker == null) {
			return;
		}
		if (group != null) {
			worker.group = group;
		}
		if (worker.requests.open.get() != 0) {
			worker.requests = new Requests();
		}
	}

	@Nullable Object group() {
		return this.group;
	}

	/**
	 * Return the wait of a thread for a {@link CompletableFuture}.
	 * @param thread the thread
	 * @return an object that is the same as long as that wait lasts, or {@code null} if
	 * the thread waits for no future
	 */
	public static @Nullable Object waitForFuture(Thread thread) {
		Object blocker = LockSupport.getBlocker(thread);
		return (blocker != null && blocker.getClass().getNestHost() == CompletableFuture.class) ? blocker : null;
	}

	/**
	 * Return whether the thread stands still, and a request of its task is open.
	 * @return whether it seems to wait for a hub
	 */
	public boolean isWaiting() {
		if (this.requests.open.get() <= 0) {
			return false;
		}
		Thread.State state = this.thread.getState();
		return state == Thread.State.WAITING || state == Thread.State.TIMED_WAITING;
	}

	/**
	 * The requests that a task has made.
	 */
	public static final class Requests {

		private final AtomicInteger open = new AtomicInteger();

		private Requests() {
		}

		/**
		 * Note that one of them is answered. To be called once for each.
		 */
		public void answered() {
			this.open.decrementAndGet();
		}

	}

}
