/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.work;

import java.util.Deque;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.LinkedTransferQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

import org.jspecify.annotations.Nullable;

/**
 * The tasks that wait for a thread of a pool, first in, first out. To wake a thread takes
 * longer than most messages, so one thread at a time {@linkplain Lookout looks out} for
 * the next task before it sleeps, and the thread that slept last is woken first. Without
 * that, a call to a process on the same node takes ten times as long.
 * <p>
 * A task that comes in wakes a thread only if none is searching. So whoever stops
 * searching looks once more, and wakes the next one if there is more than it takes.
 */
final class WorkQueue extends LinkedTransferQueue<Runnable> {

	private static final long serialVersionUID = 1L;

	private static final int LOOKS = 50;

	private final transient Lookout lookout = new Lookout(LOOKS);

	private final transient BooleanSupplier hasTask = () -> !isEmpty();

	private final transient Deque<Sleeper> sleepers = new ConcurrentLinkedDeque<>();

	private final AtomicBoolean searching = new AtomicBoolean();

	/**
	 * Return whether tasks wait while all threads are busy.
	 */
	boolean isCongested() {
		return !isEmpty() && this.sleepers.isEmpty() && !this.searching.get();
	}

	@Override
	public boolean offer(Runnable task) {
		super.offer(task);
		wakeOne();
		return true;
	}

	private void wakeOne() {
		while (!this.searching.get() && !this.sleepers.isEmpty() && !isEmpty()
				&& this.searching.compareAndSet(false, true)) {
			Sleeper sleeper = this.sleepers.pollFirst();
			if (sleeper != null) {
				// It is the one that searches now
				sleeper.wake();
				return;
			}
			this.searching.set(false);
		}
	}

	@Override
	public @Nullable Runnable poll(long timeout, TimeUnit unit) throws InterruptedException {
		Runnable task = poll();
		if (task == null && this.searching.compareAndSet(false, true)) {
			task = search();
		}
		long deadline = System.nanoTime() + unit.toNanos(timeout);
		while (task == null) {
			Sleeper sleeper = new Sleeper();
			this.sleepers.addFirst(sleeper);
			// What has come in between was for nobody to see
			boolean woken = isEmpty() ? sleeper.sleep(deadline) : sleeper.isWoken();
			if (!woken && this.sleepers.remove(sleeper)) {
				task = poll();
				if (task == null && Thread.interrupted()) {
					throw new InterruptedException();
				}
				if (task == null && System.nanoTime() - deadline >= 0) {
					return null;
				}
			}
			else {
				task = search();
			}
		}
		return task;
	}

	/**
	 * Look for a task, as the one that does so, until there is one or it is time to
	 * sleep.
	 */
	private @Nullable Runnable search() {
		Runnable task = poll();
		if (task == null) {
			this.lookout.await(this.hasTask);
		}
		this.searching.set(false);
		if (task == null) {
			task = poll();
		}
		if (task != null) {
			wakeOne();
		}
		return task;
	}

	@Override
	public Runnable take() throws InterruptedException {
		Runnable task = null;
		while (task == null) {
			task = poll(1, TimeUnit.HOURS);
		}
		return task;
	}

	/**
	 * A thread that sleeps until there is a task for it.
	 */
	private static final class Sleeper {

		private final Thread thread = Thread.currentThread();

		private volatile boolean woken;

		void wake() {
			this.woken = true;
			LockSupport.unpark(this.thread);
		}

		boolean isWoken() {
			return this.woken;
		}

		/**
		 * Sleep until this is woken or interrupted, or it is time to go on.
		 * @return whether it was woken
		 */
		boolean sleep(long deadline) {
			long left = deadline - System.nanoTime();
			while (!this.woken && left > 0 && !this.thread.isInterrupted()) {
				LockSupport.parkNanos(this, left);
				left = deadline - System.nanoTime();
			}
			return this.woken;
		}

	}

}
