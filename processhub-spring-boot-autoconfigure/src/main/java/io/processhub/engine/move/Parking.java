/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.move;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;

import io.processhub.StopReason;
import io.processhub.directory.ProcessRecord;
import io.processhub.directory.SlotOperation;
import io.processhub.engine.persistence.MixedClusterCopies;
import io.processhub.engine.placement.Replicas;
import io.processhub.engine.placement.UnopenedStates;
import io.processhub.engine.protocol.FailureCode;
import io.processhub.engine.records.DirectoryClient;
import io.processhub.engine.records.Synchronizer;
import io.processhub.engine.routing.Router;
import io.processhub.engine.support.HubContext;
import io.processhub.engine.support.TimeLimit;
import io.processhub.engine.view.Cluster;
import io.processhub.engine.view.Nodes;
import io.processhub.registry.Registry;
import io.processhub.registry.RegistryChange;
import io.processhub.supervisor.ProcessSupervisor;
import io.processhub.supervisor.Suspended;

/**
 * Saves the state of processes in the directory when this node leaves and no other node
 * can run them. This happens if a process may only run on this node, if no other node can
 * read its state, or if all other nodes are starting or leaving. The processes resume
 * when this node returns or another suitable node joins.
 *
 * @since 0.1.0
 */
public final class Parking {

	private static final Log logger = LogFactory.getLog(Parking.class);

	private static final int BATCH = 512;

	private final HubContext context;

	private final Registry registry;

	private final DirectoryClient directory;

	private final Synchronizer synchronizer;

	private final Nodes nodes;

	private final ProcessSupervisor supervisor;

	private final Router router;

	private final UnopenedStates unopened;

	private final Replicas replicas;

	private final MixedClusterCopies copies;

	public Parking(HubContext context, Registry registry, DirectoryClient directory, Synchronizer synchronizer,
			Nodes nodes, ProcessSupervisor supervisor, Router router, UnopenedStates unopened, Replicas replicas,
			MixedClusterCopies copies) {
		this.context = context;
		this.registry = registry;
		this.directory = directory;
		this.synchronizer = synchronizer;
		this.nodes = nodes;
		this.supervisor = supervisor;
		this.router = router;
		this.unopened = unopened;
		this.replicas = replicas;
		this.copies = copies;
	}

	/**
	 * Stop the processes that still run here, and save their state in the directory.
	 * @return a stage that completes when the state is saved or the timeout has elapsed
	 */
	public CompletionStage<Void> park(Duration patience) {
		Cluster cluster = this.nodes.cluster();
		boolean unbound = this.replicas.areUnbound();
		if (unbound && !cluster.view().targets().stream().allMatch(cluster::isHere)) {
			return CompletableFuture.completedStage(null);
		}
		// Report a shutdown if it is uncertain that the processes will resume: the
		// cluster that holds the directory may or may not outlive the hub
		StopReason reason = (unbound || cluster.others().isEmpty()) ? StopReason.SHUTDOWN : StopReason.MIGRATED;
		List<String> ids = new ArrayList<>(this.supervisor.ids());
		warnOfUnopened(ids);
		CompletionStage<Void> parked = park(ids, 0, reason).exceptionally((failure) -> {
			logger.warn("Hub '%s' could not save the state of its processes on %s in the directory: %s"
				.formatted(this.context.hubId(), this.context.node(), FailureCode.unwrap(failure)));
			return null;
		});
		return TimeLimit.bound(this.context, parked, patience, () -> null);
	}

	private void warnOfUnopened(List<String> ids) {
		List<String> unopened = ids.stream().filter((id) -> this.unopened.reason(id) != null).toList();
		if (!unopened.isEmpty()) {
			String first = unopened.get(0);
			logger.error(("Hub '%s' stops %d processes on %s whose state no other node can read. They wait "
					+ "until a node joins that can, and unless they are in a store, they are lost when the last node "
					+ "stops. The first is '%s': %s")
				.formatted(this.context.hubId(), unopened.size(), this.context.node(), first,
						this.unopened.reason(first)));
		}
	}

	private CompletionStage<Void> park(List<String> ids, int from, StopReason reason) {
		if (from >= ids.size()) {
			return CompletableFuture.completedStage(null);
		}
		int to = Math.min(from + BATCH, ids.size());
		return this.supervisor.suspend(ids.subList(from, to), reason)
			.thenCompose(this::leaveState)
			.thenCompose((left) -> park(ids, to, reason));
	}

	private CompletionStage<Void> leaveState(Map<String, Suspended> suspended) {
		long token = this.context.token();
		List<SlotOperation> assignments = new ArrayList<>();
		suspended.forEach((id, process) -> {
			ProcessRecord here = this.registry.on(this.context.node().id(), id);
			if (process.state() != null && here != null) {
				assignments.add(new SlotOperation.Assign(here.id(), process.epoch(), this.context.node().id(), token,
						this.copies.handover(id, process.state())));
			}
		});
		return this.directory.change(assignments).thenAccept((answers) -> {
			tell(answers);
			suspended.keySet().forEach(this.router::reroute);
		});
	}

	private void tell(Map<String, DirectoryClient.Answer> answers) {
		List<RegistryChange> changes = new ArrayList<>();
		answers.values().forEach((answer) -> {
			ProcessRecord current = answer.outcome().present();
			if (answer.done() && current != null) {
				changes.add(RegistryChange.of(current.stripped()));
			}
		});
		this.synchronizer.announce(changes);
	}

}
