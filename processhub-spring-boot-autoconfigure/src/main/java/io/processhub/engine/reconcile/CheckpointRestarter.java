/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.reconcile;

import java.time.Duration;
import java.util.Map;
import java.util.Set;

import io.processhub.directory.ProcessRecord;
import io.processhub.engine.support.BusyIds;
import io.processhub.engine.support.HubContext;
import io.processhub.engine.support.NodeReadiness;
import io.processhub.engine.support.ReconcileTrigger;
import io.processhub.registry.Registry;
import io.processhub.time.Backoff;

/**
 * Restarts local processes from their last checkpoint after they have crashed and lost
 * their state. The directory holds the checkpoint, and returns it when a process gets a
 * new assignment. To obtain the checkpoint, this node therefore assigns the process to
 * itself again, as it would in a failover. A stored process whose state may be outdated
 * takes its row again in the same way.
 */
public final class CheckpointRestarter {

	private static final Backoff BACKOFF = Backoff.fixed(Duration.ofSeconds(1));

	private final HubContext context;

	private final Registry registry;

	private final BusyIds busy;

	private final NodeReadiness readiness;

	private final Takeover takeover;

	private final ReconcileTrigger trigger;

	public CheckpointRestarter(HubContext context, Registry registry, BusyIds busy, NodeReadiness readiness,
			Takeover takeover, ReconcileTrigger trigger) {
		this.context = context;
		this.registry = registry;
		this.busy = busy;
		this.readiness = readiness;
		this.takeover = takeover;
		this.trigger = trigger;
	}

	/**
	 * Restart a process from its last checkpoint after a backoff.
	 * @param epoch the epoch of the instance that has crashed
	 */
	public void restart(String id, long epoch, Duration backoff) {
		// Mark the process as busy during the backoff. Otherwise the reconciler would
		// find it not running, and start it without its state
		this.busy.mark(Set.of(id));
		this.context.later(backoff, () -> {
			ProcessRecord record = this.registry.on(this.context.node().id(), id);
			if (record == null || record.epoch() != epoch || !this.readiness.mayAct()) {
				this.busy.unmark(Set.of(id));
				this.trigger.sweep();
				return;
			}
			this.takeover.claim(Map.of(id, record)).whenComplete((claimed, failure) -> {
				if (failure != null) {
					restart(id, epoch, this.context.delay(BACKOFF));
				}
			});
		});
	}

}
