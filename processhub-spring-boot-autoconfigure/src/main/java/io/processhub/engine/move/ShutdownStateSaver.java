/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.move;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

import org.apache.commons.logging.Log;

import io.processhub.HubNode;
import io.processhub.StopReason;
import io.processhub.directory.ProcessRecord;
import io.processhub.directory.SlotOperation;
import io.processhub.engine.lifecycle.ProcessRedirector;
import io.processhub.engine.placement.Replicas;
import io.processhub.engine.placement.UnreadableStates;
import io.processhub.engine.protocol.FailureCode;
import io.processhub.engine.records.Synchronizer;
import io.processhub.engine.routing.Router;
import io.processhub.engine.support.CompletionGroups;
import io.processhub.engine.support.HubContext;
import io.processhub.engine.support.TimeLimit;
import io.processhub.engine.view.Cluster;
import io.processhub.engine.view.Nodes;
import io.processhub.engine.writer.MixedClusterCopies;
import io.processhub.logging.EscapingLog;
import io.processhub.registry.Registry;
import io.processhub.registry.RegistryChange;
import io.processhub.supervisor.CapturedState;
import io.processhub.supervisor.ProcessSupervisor;

/**
 * Saves the state of processes in the directory when this node leaves and no other node
 * can run them. This happens if a process may only run on this node, if no other node can
 * read its state, if all other nodes are starting or leaving, or if the time for moves
 * has run out. The processes resume when this node returns or another suitable node is
 * available. Stored processes need no copy, and those without work are passivated.
 */
public final class ShutdownStateSaver {

	private static final Log logger = EscapingLog.of(ShutdownStateSaver.class);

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

	private final ProcessRedirector redirector;

	private final DeparturePassivator passivator;

	public ShutdownStateSaver(HubContext context, Registry registry, Synchronizer synchronizer, Nodes nodes,
			ProcessSupervisor supervisor, Router router, UnreadableStates unreadable, Replicas replicas,
			MixedClusterCopies copies, Mover mover, ProcessRedirector redirector, DeparturePassivator passivator) {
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
		this.redirector = redirector;
		this.passivator = passivator;
	}

	/**
	 * Stop the processes that still run here, and save the state of each in the directory
	 * as soon as it has stopped.
	 * @return a stage that completes when the state is saved or the
	 * {@link ShutdownDeadline} has passed
	 */
	public CompletionStage<Void> stopAndSave(Duration timeout) {
		Cluster cluster = this.nodes.cluster();
		boolean alone = this.replicas.areUnbound() ? cluster.view().targets().stream().allMatch(cluster::isHere)
				: cluster.others().isEmpty();
		logUnreadable(this.supervisor.ids());
		ShutdownDeadline deadline = new ShutdownDeadline(this.context, this.supervisor,
				Collections.max(List.of(timeout, ShutdownDeadline.HANDOVER_TIME)));
		// Report SHUTDOWN rather than MIGRATED if no other node is available. The whole
		// cluster may then be stopping, and the directory with it, so the processes may
		// never resume
		SaveRun run = new SaveRun(alone ? StopReason.SHUTDOWN : StopReason.MIGRATED, deadline);
		run.step();
		return run.done;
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

	private void logUnreadable(Collection<String> ids) {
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

	private CompletionStage<Void> passivateOrSave(Map<String, CapturedState> suspended) {
		return this.passivator.passivate(suspended).thenCompose((gone) -> {
			Map<String, CapturedState> others = new LinkedHashMap<>(suspended);
			others.keySet().removeAll(gone);
			return saveState(others);
		});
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
			else if (here != null) {
				assignments.addAll(ReminderCheckpoints.operations(here.id(), process, this.context.now()));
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

	/**
	 * Saves the processes of one shutdown. Each step begins one batch, and the next step
	 * follows when that batch has ended or is slow.
	 */
	private final class SaveRun {

		private final StopReason reason;

		private final ShutdownDeadline deadline;

		private final Set<String> known = new HashSet<>();

		private final Deque<String> remaining = new ArrayDeque<>();

		private final List<CompletableFuture<?>> batches = new ArrayList<>();

		/**
		 * The processes that are saved, but still assigned to this node.
		 */
		private final Set<String> saved = ConcurrentHashMap.newKeySet();

		private final CompletableFuture<Void> done = new CompletableFuture<>();

		SaveRun(StopReason reason, ShutdownDeadline deadline) {
			this.reason = reason;
			this.deadline = deadline;
		}

		void step() {
			this.batches.removeIf(CompletableFuture::isDone);
			if (this.remaining.isEmpty()) {
				// A failover that was in progress can still start processes here
				ShutdownStateSaver.this.supervisor.ids().stream().filter(this.known::add).forEach(this.remaining::add);
			}
			if ((this.remaining.isEmpty() && this.batches.isEmpty()) || this.deadline.hasPassed()) {
				this.done.complete(null);
				return;
			}
			if (!this.batches.isEmpty()) {
				reassignSaved();
			}
			List<String> ids = Stream.generate(this.remaining::remove)
				.limit(Math.min(BATCH, this.remaining.size()))
				.toList();
			// A process that is being moved cannot be saved now, but resumes here if its
			// target has left. Retry such a process until its move has ended
			boolean retries = this.remaining
				.addAll(ids.stream().filter(ShutdownStateSaver.this.mover::isMoving).toList());
			if (!ids.isEmpty()) {
				this.batches.add(stopAndSave(ids).toCompletableFuture());
			}
			CompletionStage<?> awaited = retries ? new CompletableFuture<>() : this.batches.getLast();
			HubContext context = ShutdownStateSaver.this.context;
			TimeLimit.withTimeout(context, awaited, POLL_INTERVAL, () -> null)
				.thenRunAsync(this::step, context.background())
				.exceptionally((failure) -> {
					logFailure(failure);
					this.done.complete(null);
					return null;
				});
		}

		private CompletionStage<Void> stopAndSave(List<String> ids) {
			return CompletionGroups.<CapturedState>run(ShutdownStateSaver.this.context, ids,
					(listener) -> ShutdownStateSaver.this.supervisor.suspend(ids, this.reason, listener),
					(group) -> passivateOrSave(group.results()).thenRun(() -> {
						if (this.saved.addAll(group.results().keySet())) {
							this.deadline.extend();
						}
					}))
				.exceptionally((failure) -> {
					logFailure(failure);
					return null;
				});
		}

		private void logFailure(Throwable failure) {
			HubContext context = ShutdownStateSaver.this.context;
			logger.warn("Hub '%s' could not save the state of its processes on %s in the directory: %s"
				.formatted(context.hubId(), context.node(), FailureCode.unwrap(failure)));
		}

		/**
		 * Pass saved processes to the nodes that can run them by now. They would
		 * otherwise wait for their failover, which begins only when the slowest process
		 * has stopped.
		 */
		private void reassignSaved() {
			Cluster cluster = ShutdownStateSaver.this.nodes.cluster();
			if (cluster.view().targets().isEmpty() || !cluster.quorum()) {
				return;
			}
			Map<HubNode, List<ProcessRecord>> plan = new LinkedHashMap<>();
			for (String id : this.saved) {
				ProcessRecord here = ShutdownStateSaver.this.registry.on(cluster.view().local().id(), id);
				HubNode target = (here != null && here.replicaNumber() == 0) ? cluster.target(here.spec()) : null;
				if (here != null && target != null && !ShutdownStateSaver.this.unreadable.isRefusedBy(target, id)) {
					List<ProcessRecord> records = plan.computeIfAbsent(target, (node) -> new ArrayList<>());
					if (records.size() < BATCH && this.saved.remove(id)) {
						records.add(here);
					}
				}
			}
			plan.forEach((target, records) -> ShutdownStateSaver.this.redirector.reassign(cluster, target, records));
		}

	}

}
