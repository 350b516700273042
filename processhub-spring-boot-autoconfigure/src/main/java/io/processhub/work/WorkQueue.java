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
 * The FIFO task queue of a thread pool. Unparking a thread takes longer than handling
 * most messages, so the queue avoids it where it can. One idle thread at a time, called
 * the searcher, {@linkplain AdaptiveSpinWait spins} for the next task before it parks. If
 * a thread must be unparked, the most recently parked one is chosen. Without these
 * measures, a call to a process on the same node takes ten times as long.
 * <p>
 * A new task unparks a thread only if there is no searcher. A thread that stops searching
 * therefore polls once more, and unparks another thread if tasks remain.
 */
public final class WorkQueue extends LinkedTransferQueue<Runnable> {

	private static final long serialVersionUID = 1L;

	private static final int MAX_SPINS = 50;

	private final transient AdaptiveSpinWait spinWait = new AdaptiveSpinWait(MAX_SPINS);

	private final transient BooleanSupplier hasTask = () -> !isEmpty();

	private final transient Deque<ParkedThread> parkedThreads = new ConcurrentLinkedDeque<>();

	private final AtomicBoolean searching = new AtomicBoolean();

	/**
	 * Return whether tasks wait while all threads are busy.
	 */
	boolean isCongested() {
		return !isEmpty() && this.parkedThreads.isEmpty() && !this.searching.get();
	}

	/**
	 * Return whether a thread is parked because it has no task.
	 */
	static boolean isIdle(Thread thread) {
		return LockSupport.getBlocker(thread) instanceof ParkedThread;
	}

	@Override
	public boolean offer(Runnable task) {
		super.offer(task);
		wakeOne();
		return true;
	}

	private void wakeOne() {
		while (!this.searching.get() && !this.parkedThreads.isEmpty() && !isEmpty()
				&& this.searching.compareAndSet(false, true)) {
			ParkedThread parked = this.parkedThreads.pollFirst();
			if (parked != null) {
				// Leave 'searching' set: the unparked thread polls for the task and
				// clears the flag in search()
				parked.wake();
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
			ParkedThread parked = new ParkedThread();
			this.parkedThreads.addFirst(parked);
			// Check again before parking, because a task that arrived before this thread
			// was registered has not unparked any thread
			boolean woken = isEmpty() ? parked.park(deadline) : parked.isWoken();
			if (!woken && this.parkedThreads.remove(parked)) {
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
	 * Poll for a task, and spin briefly if there is none. The {@code searching} flag must
	 * have been set for the calling thread, and is cleared here.
	 * @return the task, or {@code null} if the thread should park
	 */
	private @Nullable Runnable search() {
		Runnable task = poll();
		if (task == null) {
			this.spinWait.await(this.hasTask);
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
	 * A thread that is parked until a task is available.
	 */
	private static final class ParkedThread {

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
		 * Park until this thread is woken or interrupted, or the deadline passes.
		 * @return whether the thread was woken
		 */
		boolean park(long deadline) {
			long left = deadline - System.nanoTime();
			while (!this.woken && left > 0 && !this.thread.isInterrupted()) {
				LockSupport.parkNanos(this, left);
				left = deadline - System.nanoTime();
			}
			return this.woken;
		}

	}

}
