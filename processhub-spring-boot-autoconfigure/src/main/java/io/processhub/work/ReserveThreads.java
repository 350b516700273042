/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.work;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.function.Consumer;
import java.util.function.Function;

import org.jspecify.annotations.Nullable;

/**
 * Keeps some groups of tasks from starving the others in a {@link WorkerPool}. While the
 * pool is saturated, each group that occupies less than a quarter of the threads gets a
 * reserve pool with a quarter as many threads as the main pool. A task of such a group
 * then waits in the queues of both pools, and runs on whichever thread is free first.
 * Thread-safe.
 */
final class ReserveThreads {

	private final WorkQueue queue;

	private final int share;

	private final Function<Integer, WorkerPool> poolFactory;

	private final Map<Object, WorkerPool> pools = new HashMap<>();

	/**
	 * The groups that get no reserve threads, because they already occupy at least a
	 * quarter of the main pool. This is {@code null} while the pool is not saturated.
	 */
	private volatile @Nullable Set<Object> served;

	/**
	 * An empty task that is put into the queue to measure how long tasks wait.
	 */
	private @Nullable Ticket probe;

	private boolean probeOverdue;

	private boolean closed;

	/**
	 * Create the reserve for a pool.
	 * @param queue the queue of the pool
	 * @param threads the number of threads of the pool
	 * @param poolFactory creates the reserve pool of a group, given its number of threads
	 */
	ReserveThreads(WorkQueue queue, int threads, Function<Integer, WorkerPool> poolFactory) {
		this.queue = queue;
		this.share = Math.max(1, threads / 4);
		this.poolFactory = poolFactory;
	}

	boolean isActive() {
		return this.served != null;
	}

	/**
	 * Return the task to put into the queue of the main pool. While the pool is
	 * saturated, this is a {@link Ticket}, which may also be submitted to the reserve
	 * pool of its group.
	 */
	Runnable prepare(Runnable task) {
		Set<Object> groups = this.served;
		if (groups == null) {
			return task;
		}
		Ticket ticket = new Ticket(task);
		offer(ticket, groups);
		return ticket;
	}

	/**
	 * Check whether the pool is saturated, which is the case if the probe task has stayed
	 * in the queue since the previous check. Called at short intervals while tasks are
	 * queued.
	 * @param workers the threads of the pool
	 */
	synchronized void update(Collection<Worker> workers) {
		if (this.probe != null && !Ticket.isTaken(this.probe)) {
			this.probeOverdue = true;
			divert(groupsWithShare(workers));
			return;
		}
		boolean congested = this.queue.isCongested();
		if (!congested || !this.probeOverdue) {
			this.served = null;
		}
		this.probeOverdue = false;
		this.probe = null;
		if (congested) {
			this.probe = new Ticket(() -> {
			});
			this.probe.markOffered();
			this.queue.offer(this.probe);
		}
	}

	private Set<Object> groupsWithShare(Collection<Worker> workers) {
		Map<Object, Integer> threads = new HashMap<>();
		workers.stream()
			.map(Worker::group)
			.filter(Objects::nonNull)
			.forEach((group) -> threads.merge(group, 1, Integer::sum));
		threads.values().removeIf((count) -> count < this.share);
		return threads.keySet();
	}

	private void divert(Set<Object> groups) {
		this.served = groups;
		if (!this.queue.stream().allMatch(Ticket.class::isInstance)) {
			List<Runnable> tasks = new ArrayList<>();
			this.queue.drainTo(tasks, this.queue.size());
			tasks.forEach((task) -> this.queue.offer((task instanceof Ticket) ? task : new Ticket(task)));
		}
		this.queue.removeIf(Ticket::isTaken);
		this.pools.values().forEach((pool) -> pool.getQueue().removeIf(Ticket::isTaken));
		for (Runnable task : this.queue) {
			if (task instanceof Ticket ticket) {
				offer(ticket, groups);
			}
		}
	}

	private void offer(Ticket ticket, Set<Object> served) {
		if (!served.contains(ticket.group())) {
			offer(ticket);
		}
	}

	private synchronized void offer(Ticket ticket) {
		if (!this.closed && ticket.markOffered()) {
			this.pools.computeIfAbsent(ticket.group(), (group) -> this.poolFactory.apply(this.share)).execute(ticket);
		}
	}

	synchronized void shutdown(Consumer<ExecutorService> shutdown) {
		this.closed = true;
		this.served = null;
		this.pools.values().forEach(shutdown);
	}

}
