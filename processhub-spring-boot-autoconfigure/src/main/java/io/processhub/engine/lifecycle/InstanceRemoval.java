/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.lifecycle;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;

import org.apache.commons.logging.Log;

import io.processhub.StopReason;
import io.processhub.directory.ProcessRecord;
import io.processhub.directory.SlotOperation;
import io.processhub.engine.records.DirectoryClient;
import io.processhub.engine.records.Synchronizer;
import io.processhub.engine.support.BusyIds;
import io.processhub.engine.support.HubContext;
import io.processhub.logging.EscapingLog;
import io.processhub.registry.Registry;
import io.processhub.registry.RegistryChange;
import io.processhub.supervisor.ProcessSupervisor;

/**
 * Removes the directory records of instances that this node has failed to start or no
 * longer needs.
 */
public final class InstanceRemoval {

	private static final Log logger = EscapingLog.of(InstanceRemoval.class);

	private final HubContext context;

	private final Registry registry;

	private final DirectoryClient directory;

	private final Synchronizer synchronizer;

	private final BusyIds busy;

	private final ProcessSupervisor supervisor;

	public InstanceRemoval(HubContext context, Registry registry, DirectoryClient directory, Synchronizer synchronizer,
			BusyIds busy, ProcessSupervisor supervisor) {
		this.context = context;
		this.registry = registry;
		this.directory = directory;
		this.synchronizer = synchronizer;
		this.busy = busy;
		this.supervisor = supervisor;
	}

	/**
	 * Remove the directory records of instances that do not run on this node, unless they
	 * have been reassigned in the meantime.
	 * @return the ids that no longer have a record; fails if the directory does not
	 * respond
	 */
	public CompletionStage<Set<String>> abandon(Collection<ProcessRecord> records) {
		if (records.isEmpty()) {
			return CompletableFuture.completedStage(Set.of());
		}
		List<SlotOperation> removals = new ArrayList<>();
		records.forEach((record) -> removals.add(new SlotOperation.Abandon(record.id(), record.epoch())));
		// The removal leaves no tombstone, so a restoration in flight would undo it
		CompletionStage<Void> restored = this.synchronizer
			.whenRestored(records.stream().map(ProcessRecord::id).toList());
		return restored.thenCompose((done) -> this.directory.change(removals)).thenApply((replies) -> {
			List<RegistryChange> changes = new ArrayList<>();
			replies.forEach((id, reply) -> {
				if (reply.done() || reply.outcome().present() == null) {
					RegistryChange change = RegistryChange.removal(id,
							reply.done() ? reply.outcome().revision() : reply.slotRevision());
					this.registry.correct(change, reply.slotRevision());
					changes.add(change);
				}
			});
			this.synchronizer.publish(changes);
			return changes.stream().map(RegistryChange::id).collect(Collectors.toSet());
		});
	}

	/**
	 * Remove the records of surplus replicas on this node, and stop the replicas.
	 * @return a stage that completes when the directory has responded
	 */
	public CompletionStage<Void> release(List<ProcessRecord> surplus) {
		List<ProcessRecord> released = surplus.stream().filter((each) -> this.busy.tryMark(each.id())).toList();
		if (released.isEmpty()) {
			return CompletableFuture.completedStage(null);
		}
		return abandon(released).whenComplete((dropped, failure) -> {
			Map<String, Long> epochs = new HashMap<>();
			for (ProcessRecord replica : released) {
				if (failure == null && this.registry.get(replica.id()) == null) {
					epochs.put(replica.process(), replica.epoch());
				}
			}
			this.supervisor.stop(epochs, StopReason.FENCED);
			this.busy.unmark(released.stream().map(ProcessRecord::id).toList());
			logger.debug("Hub '%s' stops %d replicas that are not needed any more".formatted(this.context.hubId(),
					epochs.size()));
		}).thenApply((dropped) -> null);
	}

}
