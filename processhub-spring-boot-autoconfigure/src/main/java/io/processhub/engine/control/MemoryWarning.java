/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.control;

import java.time.Duration;
import java.util.List;

import org.apache.commons.logging.Log;

import io.processhub.diagnostics.ClusterWarning;
import io.processhub.diagnostics.WarningSource;
import io.processhub.engine.support.HubContext;
import io.processhub.engine.support.ProcessAdmission;
import io.processhub.logging.EscapingLog;
import io.processhub.memory.ProcessBudget;
import io.processhub.supervisor.ProcessMemory;

/**
 * Warns while a node lacks the memory for its processes. Passivation alone is no fault,
 * and raises no warning.
 */
final class MemoryWarning implements WarningSource {

	private static final Log logger = EscapingLog.of(MemoryWarning.class);

	/**
	 * How long the warning stays after the last refusal.
	 */
	private static final Duration RETENTION = Duration.ofMinutes(1);

	/**
	 * How long assigned processes wait without a warning, as they do in any large
	 * failover.
	 */
	private static final Duration TOLERATED_WAIT = Duration.ofSeconds(10);

	private final HubContext context;

	private final ProcessMemory memory;

	private final ProcessAdmission admission;

	private final ClusterWarning warning = new ClusterWarning(logger);

	private long refused;

	private long refusedAt;

	private long noneWaitingAt;

	MemoryWarning(HubContext context, ProcessMemory memory, ProcessAdmission admission) {
		this.context = context;
		this.memory = memory;
		this.admission = admission;
		this.noneWaitingAt = context.now();
	}

	/**
	 * Raise or clear the warning. Called periodically.
	 */
	synchronized void update() {
		long now = this.context.now();
		long total = this.admission.refused();
		if (total != this.refused) {
			this.refused = total;
			this.refusedAt = now;
		}
		int waiting = this.admission.waitingAssigned();
		if (waiting == 0) {
			this.noneWaitingAt = now;
		}
		if (now - this.noneWaitingAt >= TOLERATED_WAIT.toNanos()) {
			raise("%,d of its processes wait for room".formatted(waiting));
		}
		else if (total > 0 && now - this.refusedAt < RETENTION.toNanos()) {
			raise("has refused new ones in the last minute");
		}
		else {
			this.warning.clear();
		}
	}

	private void raise(String consequence) {
		ProcessBudget budget = this.memory.budget();
		String limit = budget.isLoweredByHeap() ? "The heap is almost full"
				: "The active and starting processes take %,d of %,d MB"
					.formatted((budget.used() + budget.reserved()) >> 20, budget.limit() >> 20);
		this.warning.raise(("Hub '%s' is short of memory for processes on %s, and %s. %s, and type '%s' takes the most "
				+ "in this hub. Add nodes, raise the heap or 'processhub.processes.memory-limit', or let stored "
				+ "processes be passivated")
			.formatted(this.context.hubId(), this.context.node().name(), consequence, limit,
					this.memory.largestType()));
	}

	@Override
	public List<String> warnings() {
		return this.warning.warnings();
	}

}
