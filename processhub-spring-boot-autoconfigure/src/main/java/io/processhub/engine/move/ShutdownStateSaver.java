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
import java.util.stream.Collectors;

import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;

import io.processhub.StopReason;
import io.processhub.directory.ProcessRecord;
import io.processhub.directory.SlotOperation;
import io.processhub.engine.persistence.MixedClusterCopies;
import io.processhub.engine.placement.Replicas;
import io.processhub.engine.placement.UnreadableStates;
import io.processhub.engine.protocol.FailureCode;
import io.processhub.engine.records.Synchronizer;
import io.processhub.engine.routing.Router;
import io.processhub.engine.support.HubContext;
import io.processhub.engine.support.TimeLimit;
import io.processhub.engine.view.Cluster;
import io.processhub.engine.view.Nodes;
import io.processhub.registry.Registry;
import io.processhub.registry.RegistryChange;
import io.processhub.supervisor.CapturedState;
import io.processhub.supervisor.ProcessSupervisor;
import io.processhub.supervisor.definition.TaskType;

/**
 * Saves the state of processes in the directory when this node leaves and no other node
 * can run them. This happens if a process may only run on this node, if no other node can
 * read its state, or if all other nodes are starting or leaving. The processes resume
 * when this node returns or another suitable node joins.
 */
public final class ShutdownStateSaver {

	private static final Log logger = LogFactory.getLog(ShutdownStateSaver.class);

	private static final int BATCH = 512;

	private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

	private final HubContext context;

	private final Registry registry;

	private final Synchronizer synchronizer;

	private final Nodes nodes;

	private final ProcessSupervisor supervisor;

	private final Router router;

	private final UnreadableStates unreadable;

	private final Replicas replicas;

	private final MixedClusterCopies copies;

	private final Mover mover;

	public ShutdownStateSaver(HubContext context, Registry registry, Synchronizer synchronizer, Nodes nodes,
			ProcessSupervisor supervisor, Router router, UnreadableStates unreadable, Replicas replicas,
			MixedClusterCopies copies, Mover mover) {
		this.context = context;
		this.registry = registry;
		this.synchronizer = synchronizer;
		this.nodes = nodes;
		this.supervisor = supervisor;
		this.router = router;
		this.unreadable = unreadable;
		this.replicas = replicas;
		this.copies = copies;
		this.mover = mover;
	}

	/**
	 * Stop the processes that still run here, and save their state in the directory.
	 * @return a stage that completes when the state is saved or the timeout has elapsed
	 */
	public CompletionStage<Void> stopAndSave(Duration timeout) {
		Cluster cluster = this.nodes.cluster();
		boolean unbound = this.replicas.areUnbound();
		if (unbound && !cluster.view().targets().stream().allMatch(cluster::isHere)) {
			return CompletableFuture.completedStage(null);
		}
		// Report SHUTDOWN rather than MIGRATED if no other node is available. The whole
		// cluster may then be stopping, and the directory with it, so the processes may
		// never resume
		StopReason reason = (unbound || cluster.others().isEmpty()) ? StopReason.SHUTDOWN : StopReason.MIGRATED;
		List<String> ids = new ArrayList<>(this.supervisor.ids());
		logUnreadable(ids);
		long deadline = this.context.now() + timeout.toNanos();
		CompletionStage<Void> saved = stopAndSaveUntil(deadline, ids, reason).exceptionally((failure) -> {
			logger.warn("Hub '%s' could not save the state of its processes on %s in the directory: %s"
				.formatted(this.context.hubId(), this.context.node(), FailureCode.unwrap(failure)));
			return null;
		});
		return TimeLimit.withTimeout(this.context, saved, timeout, () -> null);
	}

	/**
	 * Warn about the processes that are still here, because they did not stop in time or
	 * because the directory has not confirmed their state.
	 */
	public void logUnsaved() {
		int count = this.supervisor.size();
		if (count > 0) {
			logger.warn(("Hub '%s' stops on %s before the state of %d processes was handed over. They continue from "
					+ "their last copy, if there is one")
				.formatted(this.context.hubId(), this.context.node(), count));
		}
	}

	private void logUnreadable(List<String> ids) {
		List<String> unreadable = ids.stream().filter((id) -> this.unreadable.reason(id) != null).toList();
		if (!unreadable.isEmpty()) {
			String first = unreadable.get(0);
			logger.error(("Hub '%s' stops %d processes on %s whose state no other node can read. They wait "
					+ "until a node joins that can, and unless they are in a store, they are lost when the last node "
					+ "stops. The first is '%s': %s")
				.formatted(this.context.hubId(), unreadable.size(), this.context.node(), first,
						this.unreadable.reason(first)));
		}
	}

	/**
	 * Stop and save processes. A process that is being moved cannot be saved now, but
	 * resumes here if its target has left. Such a process is therefore retried until the
	 * moves have ended.
	 */
	private CompletionStage<Void> stopAndSaveUntil(long deadline, List<String> ids, StopReason reason) {
		List<String> moving = ids.stream().filter(this.mover::isMoving).toList();
		// A task queue stops only when its tasks have ended, which must not delay other
		// processes
		Map<Boolean, List<String>> byQueue = ids.stream()
			.collect(Collectors.groupingBy((id) -> TaskType.nameOf(id) != null));
		List<CompletionStage<Void>> saves = new ArrayList<>();
		byQueue.values().forEach((some) -> saves.add(stopAndSave(some, 0, reason)));
		if (!moving.isEmpty() && deadline - this.context.now() > 0) {
			saves.add(this.context.after(POLL_INTERVAL, () -> stopAndSaveUntil(deadline, moving, reason)));
		}
		return CompletableFuture
			.allOf(saves.stream().map(CompletionStage::toCompletableFuture).toArray(CompletableFuture<?>[]::new));
	}

	private CompletionStage<Void> stopAndSave(List<String> ids, int from, StopReason reason) {
		if (from >= ids.size()) {
			return CompletableFuture.completedStage(null);
		}
		int to = Math.min(from + BATCH, ids.size());
		return this.supervisor.suspend(ids.subList(from, to), reason)
			.thenCompose(this::saveState)
			.thenCompose((left) -> stopAndSave(ids, to, reason));
	}

	private CompletionStage<Void> saveState(Map<String, CapturedState> suspended) {
		long token = this.context.token();
		List<SlotOperation> assignments = new ArrayList<>();
		suspended.forEach((id, process) -> {
			ProcessRecord here = this.registry.on(this.context.node().id(), id);
			if (process.state() != null && here != null) {
				assignments.add(new SlotOperation.Assign(here.id(), process.epoch(), this.context.node().id(), token,
						this.copies.handover(id, process.state())));
			}
		});
		return this.synchronizer.commit(assignments, (commit) -> {
			for (String id : commit.replies().keySet()) {
				ProcessRecord current = commit.accepted(id);
				if (current != null) {
					commit.publish(RegistryChange.of(current));
				}
			}
			return suspended.keySet();
		}).thenAccept((ids) -> ids.forEach(this.router::reroute));
	}

}
