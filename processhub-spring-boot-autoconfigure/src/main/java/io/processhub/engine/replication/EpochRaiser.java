/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.replication;

import java.time.Duration;
import java.util.List;

import io.processhub.directory.ProcessRecord;
import io.processhub.directory.SlotOperation;
import io.processhub.directory.Slots;
import io.processhub.engine.records.DirectoryClient;
import io.processhub.engine.support.BusyIds;
import io.processhub.engine.support.HubContext;
import io.processhub.engine.support.ReconcileTrigger;
import io.processhub.registry.Registry;
import io.processhub.registry.RegistryChange;
import io.processhub.supervisor.definition.Activation;

/**
 * Obtains a new epoch for a process that cannot start because its register knows a higher
 * epoch. The directory can have such an outdated record while the sides of a healed
 * partition merge, or after the loss of a slot.
 */
final class EpochRaiser {

	private static final Duration DELAY = Duration.ofMillis(500);

	private final HubContext context;

	private final Registry registry;

	private final DirectoryClient directory;

	private final BusyIds busy;

	private final ReconcileTrigger trigger;

	EpochRaiser(HubContext context, Registry registry, DirectoryClient directory, BusyIds busy,
			ReconcileTrigger trigger) {
		this.context = context;
		this.registry = registry;
		this.directory = directory;
		this.busy = busy;
		this.trigger = trigger;
	}

	/**
	 * Assign a process to this node again, and retry its start. The directory refuses the
	 * assignment if the process has been stopped or moved.
	 * @param epoch the epoch that the new assignment must exceed
	 * @param activation the activation that has failed
	 */
	void raiseAbove(long epoch, Activation activation) {
		this.registry.advanceRevision(Slots.of(activation.spec().id()), epoch);
		reassignLater(activation.spec().id(), activation.epoch());
	}

	private void reassignLater(String id, long outdatedEpoch) {
		this.context.later(DELAY, () -> {
			if (this.busy.contains(id)) {
				// A start request or a move may still withdraw the assignment, and could
				// not withdraw a new one
				reassignLater(id, outdatedEpoch);
				return;
			}
			this.directory
				.change(List.of(new SlotOperation.Assign(id, outdatedEpoch, this.context.node().id(),
						this.context.token(), null)))
				.thenAccept((replies) -> replies.values().forEach(this::updateRegistry))
				.whenComplete((done, failure) -> this.trigger.sweep());
		});
	}

	private void updateRegistry(DirectoryClient.RecordReply reply) {
		ProcessRecord current = reply.outcome().present();
		if (current != null) {
			this.registry.apply(RegistryChange.of(current));
		}
	}

}
