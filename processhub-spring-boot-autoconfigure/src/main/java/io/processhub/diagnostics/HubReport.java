/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.diagnostics;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

import org.jspecify.annotations.Nullable;

/**
 * The load of a whole hub, as collected by one node.
 *
 * @param quorum whether the collecting node has a quorum
 * @param failedProcesses the number of processes that have failed permanently
 * @param nodes the nodes, oldest first
 * @param backlog the durable messages, or {@code null} if the hub has no table for them
 */
public record HubReport(boolean quorum, int failedProcesses, List<Node> nodes, @Nullable Backlog backlog) {

	/**
	 * Return the statistics of each method, summed over all nodes and sorted by process
	 * type and method name.
	 */
	List<Method> methods() {
		Map<List<String>, Method> methods = new HashMap<>();
		forEachReport((node, report) -> report.methods().forEach((history) -> {
			double seconds = Math.max(1, report.window().toMillis() / 1000.0);
			methods.merge(List.of(history.type(), history.method()),
					new Method(history, history.lastMinute().handled() / seconds),
					(one, other) -> new Method(one.history().plus(other.history()), one.rate() + other.rate()));
		}));
		return methods.values()
			.stream()
			.sorted(Comparator.comparing((Method each) -> each.history().type())
				.thenComparing((each) -> each.history().method()))
			.toList();
	}

	/**
	 * Call an action with the name and the report of each node that has replied.
	 */
	void forEachReport(BiConsumer<String, NodeReport> action) {
		for (Node node : this.nodes) {
			if (node.report() != null) {
				action.accept(node.name(), node.report());
			}
		}
	}

	/**
	 * Call an action with the name of a node and the running attempts of each of its
	 * tasks.
	 */
	void forEachTask(BiConsumer<String, RunningAttempts> action) {
		forEachReport((node, report) -> report.tasks().forEach((task) -> action.accept(node, task)));
	}

	/**
	 * The entry of one node in the report.
	 *
	 * @param name the name of the node
	 * @param status whether the node has replied
	 * @param report the load report of the node, or {@code null} if it has not replied
	 */
	public record Node(String name, Status status, @Nullable NodeReport report) {

	}

	/**
	 * The outcome of requesting the load report of a node.
	 */
	public enum Status {

		/**
		 * The node has replied.
		 */
		UP,

		/**
		 * The node has not replied in time.
		 */
		UNRESPONSIVE,

		/**
		 * The heartbeats of the node are overdue.
		 */
		SUSPECTED

	}

	/**
	 * The statistics of one method, summed over all nodes.
	 *
	 * @param history the histograms of the last five minutes
	 * @param rate the messages per second that were handled in the last minute
	 */
	record Method(MethodHistory history, double rate) {

	}

}
