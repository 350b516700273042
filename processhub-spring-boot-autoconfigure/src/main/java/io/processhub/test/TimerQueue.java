/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.test;

import java.util.Comparator;
import java.util.PriorityQueue;

import org.jspecify.annotations.Nullable;

/**
 * The scheduled tasks of {@link ManualTime}, in the order in which they are due.
 * Housekeeping tasks can be postponed together. Not thread-safe.
 */
final class TimerQueue {

	private final Comparator<Task> order = Comparator.comparingLong(this::dueNanos).thenComparingLong(Task::number);

	private final PriorityQueue<Task> regular = new PriorityQueue<>(this.order);

	private final PriorityQueue<Task> housekeeping = new PriorityQueue<>(this.order);

	private long number;

	private long postponedNanos;

	Task add(long dueNanos, boolean housekeeping, Runnable action) {
		Task task = new Task(housekeeping ? dueNanos - this.postponedNanos : dueNanos, this.number++, housekeeping,
				action);
		queueOf(task).add(task);
		return task;
	}

	void remove(Task task) {
		queueOf(task).remove(task);
	}

	private PriorityQueue<Task> queueOf(Task task) {
		return task.housekeeping() ? this.housekeeping : this.regular;
	}

	@Nullable Task first() {
		Task first = this.regular.peek();
		Task other = this.housekeeping.peek();
		return (first == null || (other != null && this.order.compare(other, first) < 0)) ? other : first;
	}

	long dueNanos(Task task) {
		return task.housekeeping() ? task.time() + this.postponedNanos : task.time();
	}

	/**
	 * Return when the first regular task is due, or {@link Long#MAX_VALUE} if there is
	 * none.
	 */
	long firstRegularDueNanos() {
		Task first = this.regular.peek();
		return (first != null) ? first.time() : Long.MAX_VALUE;
	}

	void postponeHousekeeping(long nanos) {
		this.postponedNanos += nanos;
	}

	/**
	 * Return the total time by which housekeeping has been postponed.
	 */
	long postponedNanos() {
		return this.postponedNanos;
	}

	int size() {
		return this.regular.size() + this.housekeeping.size();
	}

	/**
	 * A scheduled task.
	 *
	 * @param time the due time, which for housekeeping excludes all postponements
	 * @param number orders tasks that are due at the same time
	 * @param housekeeping whether the task is a heartbeat or a poll
	 * @param action the code to run
	 */
	record Task(long time, long number, boolean housekeeping, Runnable action) {

	}

}
