/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.simulation;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

import io.processhub.supervisor.definition.TaskType;

/**
 * Checks D12, the concurrency and the rate of each queue, whenever a task starts.
 */
final class TaskLimitCheck {

	/**
	 * The lateness of a timer that the next start may make up for.
	 */
	private static final long TIMER_LATENESS_MILLIS = 10;

	private static final double FASTEST_CLOCK = 1.1;

	/**
	 * How long a merge may take to stop one of two instances of a queue.
	 */
	private static final long MERGE_MILLIS = 3000;

	private final Map<String, List<Start>> starts = new HashMap<>();

	/**
	 * When the current task was handed to its thread. A pause can delay the thread by any
	 * time.
	 */
	private long dispatchedAt;

	private final SimulatedCluster cluster;

	TaskLimitCheck(SimulatedCluster cluster) {
		this.cluster = cluster;
	}

	Executor observe(Executor threads) {
		return (task) -> {
			long now = this.cluster.world().millis();
			threads.execute(() -> {
				this.dispatchedAt = now;
				task.run();
			});
		};
	}

	/**
	 * Decorate a task whose method returns a {@link CompletableFuture}.
	 */
	TaskType observe(TaskType type, SimulatedMember member) {
		return new TaskType(type.name(), type.argumentType(), type.method(), (task, context) -> {
			CompletableFuture<?> result = (CompletableFuture<?>) type.invoker().invoke(task, context);
			check(type, type.queueId(task),
					new Start(member, this.cluster.isDivided(), mergingSince(), this.dispatchedAt, result));
			return result;
		}, type.concurrency(), type.interval(), type.key());
	}

	/**
	 * Forget all starts, because the time of the last start of a queue is not stored.
	 */
	void allNodesLost() {
		this.starts.clear();
	}

	private void check(TaskType type, String queue, Start start) {
		long gap = (long) ((type.interval().toMillis() - TIMER_LATENESS_MILLIS) / FASTEST_CLOCK);
		List<Start> recent = this.starts.computeIfAbsent(queue, (key) -> new ArrayList<>());
		recent.removeIf((other) -> !other.isRunning() && start.millis() - other.millis() >= gap);
		List<Start> rivals = recent.stream().filter((other) -> sharesLimits(other, start)).toList();
		Ledger ledger = this.cluster.ledger();
		ledger.coverage().count(Coverage.Check.LIMITS, rivals.size() == recent.size());
		if (rivals.stream().filter(Start::isRunning).count() >= type.concurrency()) {
			ledger.violated("D12", "%s exceeded its concurrency %s, beside %s".formatted(queue, start, rivals));
		}
		if (rivals.stream().anyMatch((other) -> Math.abs(start.millis() - other.millis()) < gap)) {
			ledger.violated("D12", "%s exceeded its rate %s, after %s".formatted(queue, start, rivals));
		}
		this.cluster.plan().checkQuorum(start.member(), queue);
		recent.add(start);
	}

	/**
	 * Return whether two tasks count against the same limits, which they do unless a
	 * partition has given each of their nodes the queue.
	 */
	private boolean sharesLimits(Start earlier, Start later) {
		if (earlier.member() == later.member()) {
			return true;
		}
		if (earlier.member().side() != later.member().side() && (earlier.divided() || later.divided())) {
			return false;
		}
		// Another fault can hold up a merge
		long since = Math.min(earlier.millis() - MERGE_MILLIS, Math.min(earlier.mergingSince(), later.mergingSince()));
		return earlier.member().lastSeparation() < since && later.member().lastSeparation() < since;
	}

	/**
	 * Return a time before the partition whose sides are merging, or
	 * {@link Long#MAX_VALUE} if no merge is in progress.
	 */
	private long mergingSince() {
		return this.cluster.isMerging() ? this.cluster.lastWhole() : Long.MAX_VALUE;
	}

	private record Start(SimulatedMember member, boolean divided, long mergingSince, long millis,
			CompletableFuture<?> result) {

		boolean isRunning() {
			return this.member.isAlive() && !this.result.isDone();
		}

		@Override
		public String toString() {
			return "on %s at %d ms".formatted(this.member.name(), this.millis);
		}

	}

}
