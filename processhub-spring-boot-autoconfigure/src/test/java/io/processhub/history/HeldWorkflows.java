/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.history;

import java.time.Instant;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;

import org.springframework.util.Assert;

import io.processhub.history.Violation.Kind;
import io.processhub.history.WorkflowHistory.Step;
import io.processhub.history.WorkflowHistory.Type;
import io.processhub.history.WorkflowTasks.Approval;

/**
 * Workflows that span a whole rolling deployment, because a gate holds back their first
 * task. Some of these tasks are running, some wait in their queue, and some wait for a
 * retry. The timeouts are staggered, so that they elapse during and after the deployment,
 * or are cancelled by the reply.
 */
final class HeldWorkflows {

	private static final int COUNT = 48;

	private static final int SECONDS_BETWEEN_TIMEOUTS = 15;

	private final NavigableMap<Instant, String> idsByDeadline = new TreeMap<>();

	private final WorkflowWorkload workload;

	private final WorkflowTables tables;

	HeldWorkflows(WorkflowWorkload workload, WorkflowTables tables) {
		this.workload = workload;
		this.tables = tables;
	}

	void begin(List<Node> nodes) {
		for (int i = 1; i <= COUNT; i++) {
			int timeout = i * SECONDS_BETWEEN_TIMEOUTS;
			Instant deadline = Instant.now().plusSeconds(timeout);
			this.workload
				.begin(nodes.get(i % nodes.size()), (i % 4 == 0) ? Approval.FAILING : Approval.BLOCKING, timeout)
				.ifPresent((id) -> this.idsByDeadline.put(deadline, id));
		}
	}

	/**
	 * Check that the blocking tasks occupy their queue.
	 */
	List<Violation> checkRunning() {
		int started = this.tables.arrivalsAtGate();
		return (started >= WorkflowTasks.CONCURRENT_APPROVALS) ? List.of()
				: List.of(new Violation(Kind.OVERDUE, "only %d blocking tasks have started".formatted(started)));
	}

	/**
	 * Check that the first timeout after the deployment and all earlier ones have been
	 * delivered, and that their requests still wait for the reply.
	 */
	List<Violation> checkTimeouts(Instant deployed) {
		Instant next = this.idsByDeadline.higherKey(deployed);
		Assert.state(next != null, "The deployment has outlasted all timeouts");
		return this.idsByDeadline.headMap(next, true)
			.values()
			.stream()
			.filter((id) -> !hasOnlyTimedOut(id))
			.map((id) -> new Violation(Kind.OVERDUE, "timeout of %s: %s".formatted(id, this.workload.state(id))))
			.toList();
	}

	private boolean hasOnlyTimedOut(String id) {
		return this.workload.state(id)
			.map((state) -> state.outcomesOf(Step.APPROVAL).equals(List.of(Type.TIMEOUT)))
			.orElse(false);
	}

	/**
	 * Let the workflows continue.
	 * @return their number
	 */
	int release() {
		this.tables.openGate();
		return this.idsByDeadline.size();
	}

}
