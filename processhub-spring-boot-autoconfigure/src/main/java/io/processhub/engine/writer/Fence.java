/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.writer;

import java.util.Map;
import java.util.function.ObjLongConsumer;

import io.processhub.StopReason;
import io.processhub.engine.support.ReconcileTrigger;
import io.processhub.observation.HubMonitor;
import io.processhub.supervisor.ProcessSupervisor;

/**
 * Stops instances that can no longer save their state because another instance owns the
 * process.
 *
 * @param supervisor runs the instances
 * @param trigger triggers a reconciliation after an instance has stopped
 * @param monitor is notified of each fenced instance
 * @param listener receives the process id and the epoch of each instance before it stops
 */
public record Fence(ProcessSupervisor supervisor, ReconcileTrigger trigger, HubMonitor monitor,
		ObjLongConsumer<String> listener) {

	public Fence(ProcessSupervisor supervisor, ReconcileTrigger trigger, HubMonitor monitor) {
		this(supervisor, trigger, monitor, (id, epoch) -> {
		});
	}

	public void stop(String id, long epoch, StopReason reason) {
		report(id, epoch);
		this.supervisor.stop(Map.of(id, epoch), reason).thenRun(this.trigger::sweep);
	}

	/**
	 * Stop an instance whose write has found no directory entry.
	 * @param replicated whether the state of the process is replicated under a quorum
	 */
	public void stopWithoutEntry(String id, long epoch, boolean replicated) {
		report(id, epoch);
		this.supervisor.stopWithoutEntry(id, epoch, replicated).thenRun(this.trigger::sweep);
	}

	private void report(String id, long epoch) {
		this.monitor.fenced();
		this.listener.accept(id, epoch);
	}

}
