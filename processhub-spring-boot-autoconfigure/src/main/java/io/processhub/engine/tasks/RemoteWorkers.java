/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.tasks;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

/**
 * The other nodes that a queue has asked for their attempts. A queue of short tasks
 * normally has none. Guarded by the monitor of the {@link TaskQueues}.
 */
final class RemoteWorkers {

	private final Map<String, RemoteWorker> byNode = new LinkedHashMap<>();

	private final TaskQueue queue;

	private final TaskQueues owner;

	RemoteWorkers(TaskQueue queue, TaskQueues owner) {
		this.queue = queue;
		this.owner = owner;
	}

	RemoteWorker on(String node) {
		return this.byNode.computeIfAbsent(node, (key) -> new RemoteWorker(node, this.queue, this.owner));
	}

	/**
	 * Forget the nodes that have left, so that their tasks run again.
	 */
	void removeDeparted() {
		if (this.byNode.values().removeIf(RemoteWorker::hasLeft)) {
			this.queue.readAgain();
		}
	}

	/**
	 * Return the available node with the fewest attempts of this queue, provided that it
	 * has fewer than the given number.
	 */
	@Nullable RemoteWorker leastBusy(int fewerThan) {
		List<String> nodes = new ArrayList<>(this.owner.cluster.candidates(this.owner.type));
		// Different queues prefer different nodes
		Collections.rotate(nodes, this.queue.id().hashCode());
		RemoteWorker best = null;
		int fewest = fewerThan;
		for (int i = 0; i < nodes.size() && fewest > 0; i++) {
			RemoteWorker worker = on(nodes.get(i));
			if (worker.running() < fewest && worker.checkAvailable()) {
				best = worker;
				fewest = worker.running();
			}
		}
		return best;
	}

	int running() {
		return this.byNode.isEmpty() ? 0 : this.byNode.values().stream().mapToInt(RemoteWorker::running).sum();
	}

	Stream<Long> unfinished() {
		return this.byNode.values().stream().flatMap(RemoteWorker::unfinished);
	}

	boolean anyMatch(Predicate<RemoteWorker> condition) {
		return !this.byNode.isEmpty() && this.byNode.values().stream().anyMatch(condition);
	}

	void forEach(Consumer<RemoteWorker> action) {
		this.byNode.values().forEach(action);
	}

}
