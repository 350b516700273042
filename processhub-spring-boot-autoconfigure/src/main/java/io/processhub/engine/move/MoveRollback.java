/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.move;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.UnaryOperator;

import io.processhub.HubNode;
import io.processhub.directory.ProcessRecord;
import io.processhub.directory.SlotOperation;
import io.processhub.engine.lifecycle.DirectoryReports;
import io.processhub.engine.placement.Replicas;
import io.processhub.engine.records.DirectoryClient;
import io.processhub.engine.records.InstanceCheck;
import io.processhub.engine.records.Synchronizer;
import io.processhub.engine.replication.ReplicatedStates;
import io.processhub.engine.routing.Router;
import io.processhub.engine.store.StoredProcesses;
import io.processhub.engine.support.HubContext;
import io.processhub.engine.view.Nodes;
import io.processhub.registry.RegistryChange;
import io.processhub.state.Snapshot;
import io.processhub.supervisor.Activation;
import io.processhub.supervisor.ProcessSupervisor;
import io.processhub.supervisor.ProcessType;
import io.processhub.supervisor.Suspended;
import io.processhub.supervisor.persistence.Assignment;

/**
 * Resolves what becomes of processes that were suspended on this node but have not moved:
 * they continue where the directory says.
 *
 * @since 0.1.0
 */
public final class MoveRollback {

	private static final Duration RETRY_DELAY = Duration.ofMillis(200);

	private final HubContext context;

	private final Nodes nodes;

	private final DirectoryClient directory;

	private final Synchronizer synchronizer;

	private final ProcessSupervisor supervisor;

	private final Replicas replicas;

	private final Router router;

	private final DirectoryReports reports;

	private final StoredProcesses stored;

	private final ReplicatedStates replicated;

	public MoveRollback(HubContext context, Nodes nodes, DirectoryClient directory, Synchronizer synchronizer,
			ProcessSupervisor supervisor, Replicas replicas, Router router, DirectoryReports reports,
			StoredProcesses stored, ReplicatedStates replicated) {
		this.context = context;
		this.nodes = nodes;
		this.directory = directory;
		this.synchronizer = synchronizer;
		this.supervisor = supervisor;
		this.replicas = replicas;
		this.router = router;
		this.reports = reports;
		this.stored = stored;
		this.replicated = replicated;
	}

	/**
	 * Let processes continue that were suspended on this node without a move.
	 * @param waiting the processes
	 * @return completes when the directory has answered
	 */
	public CompletionStage<Void> continueHere(Map<String, Suspended> waiting) {
		return new Suspension(this.context.node(), this.context.token(), (id) -> id).settle(waiting);
	}

	/**
	 * Take processes from the store. What another side of the cluster has taken meanwhile
	 * is no longer suspended here, so that it starts like any other process that this
	 * node is to run.
	 */
	private CompletionStage<List<Activation>> take(Map<String, Activation> waiting) {
		return this.stored.take(waiting.values()).thenApply((taken) -> {
			// They were up before
			this.stored.started(waiting.keySet());
			taken.failures().keySet().forEach(this.router::reroute);
			return taken.activations();
		});
	}

	/**
	 * Run processes. Those whose register the target of the move may have acquired get it
	 * back first. So do those whose epoch a merge has renewed, because they may have run
	 * on the other side.
	 * @return completes when all have started or failed
	 */
	private CompletionStage<?> run(List<Activation> activations,
			Function<List<Activation>, CompletionStage<Map<String, Throwable>>> start) {
		List<Activation> returned = new ArrayList<>();
		List<Activation> others = new ArrayList<>();
		for (Activation activation : activations) {
			Assignment own = this.supervisor.assignment(activation.spec().id());
			boolean reassigned = own == null || own.token() != activation.token() || own.epoch() != activation.epoch();
			((reassigned && this.replicated.isReplicated(activation.spec().type())) ? returned : others)
				.add(activation);
		}
		CompletionStage<Map<String, Throwable>> started = start.apply(others);
		return this.replicated.acquireAndStart(returned, start).thenCompose((failures) -> {
			failures.keySet().forEach(this.router::reroute);
			return started;
		});
	}

	/**
	 * The processes that are suspended for one move.
	 */
	final class Suspension {

		private final HubNode target;

		private final UnaryOperator<String> recordIds;

		/**
		 * The tokens of assignments under which a kept instance continues.
		 */
		private final Set<Long> ours = new HashSet<>();

		private final Map<String, ProcessRecord> lost = new HashMap<>();

		/**
		 * Create a suspension.
		 * @param target where the processes are to go
		 * @param token the token of the move
		 * @param recordIds returns the record id of the instance that was on this node,
		 * by process id
		 */
		Suspension(HubNode target, long token, UnaryOperator<String> recordIds) {
			this.target = target;
			this.recordIds = recordIds;
			mayComeBack(token);
		}

		/**
		 * Note that a process was assigned with a token, and may be given back.
		 */
		void mayComeBack(long token) {
			this.ours.add(HandoverOrder.back(token));
		}

		/**
		 * Return whether the target has left the cluster, even if the view still contains
		 * it.
		 */
		boolean isTargetGone() {
			return MoveRollback.this.nodes.hasLeft(this.target);
		}

		/**
		 * Reclaim processes from a target that left before it confirmed that they run.
		 * @param records the processes as they were assigned
		 */
		void reclaim(Map<String, ProcessRecord> records) {
			this.lost.putAll(records);
		}

		/**
		 * Ask the directory where processes are, until it answers, and let them continue
		 * there.
		 * @param waiting the processes that are suspended
		 * @return completes when none is suspended here any more
		 */
		CompletionStage<Void> settle(Map<String, Suspended> waiting) {
			if (waiting.isEmpty()) {
				return CompletableFuture.completedStage(null);
			}
			return takeBack(waiting).thenCompose(
					(taken) -> MoveRollback.this.directory.read(waiting.keySet().stream().map(this.recordIds).toList()))
				.thenCompose((answers) -> goOn(waiting, answers))
				.exceptionallyCompose((failure) -> MoveRollback.this.context.after(RETRY_DELAY, () -> settle(waiting)));
		}

		/**
		 * Assign processes of a lost target to this node again, unless another node was
		 * faster.
		 */
		private CompletionStage<?> takeBack(Map<String, Suspended> waiting) {
			if (this.lost.isEmpty() || !isTargetGone() || !MoveRollback.this.nodes.cluster().quorum()) {
				return CompletableFuture.completedStage(null);
			}
			long token = MoveRollback.this.context.token();
			this.ours.add(token);
			String local = MoveRollback.this.context.node().id();
			List<SlotOperation> assignments = new ArrayList<>();
			this.lost.forEach((id, record) -> {
				if (waiting.containsKey(id)) {
					assignments.add(new SlotOperation.Assign(record.id(), record.epoch(), local, token, null));
				}
			});
			this.lost.clear();
			return MoveRollback.this.directory.change(assignments);
		}

		/**
		 * Let processes continue where the directory says.
		 * @param waiting the processes that are suspended
		 * @param answers what the directory says
		 * @return completes when those that belong here run
		 */
		CompletionStage<Void> goOn(Map<String, Suspended> waiting, Map<String, DirectoryClient.Answer> answers) {
			Map<String, Activation> here = new HashMap<>();
			Map<String, Activation> anew = new HashMap<>();
			List<String> homeless = new ArrayList<>();
			List<RegistryChange> changes = new ArrayList<>();
			HubContext context = MoveRollback.this.context;
			waiting.forEach((id, process) -> {
				String record = this.recordIds.apply(id);
				DirectoryClient.Answer answer = answers.get(record);
				ProcessRecord current = (answer != null) ? MoveRollback.this.synchronizer.learn(record, answer) : null;
				ProcessType type = (current != null) ? context.types().get(current.spec().type()) : null;
				if (answer == null || current == null || type == null || !current.node().equals(context.node().id())) {
					homeless.add(id);
					return;
				}
				Assignment own = MoveRollback.this.supervisor.assignment(id);
				if (own != null && InstanceCheck.of(own, current, context.node().id()) == InstanceCheck.AHEAD) {
					// A merge has brought back an earlier assignment to this node. The
					// next sweep corrects the directory
					ProcessRecord ahead = current.withAssignment(own.epoch(), own.token());
					here.put(id, MoveRollback.this.replicas.activation(ahead, type, process.state()));
					stageOversized(id, process, own.token());
					return;
				}
				boolean continued = current.epoch() == process.epoch() || isContinued(current);
				if (continued) {
					stageOversized(id, process, current.token());
				}
				byte[] state = continued ? process.state() : answer.outcome().handover();
				(continued ? here : anew).put(id, MoveRollback.this.replicas.activation(current, type, state));
				if (current.epoch() != process.epoch()) {
					changes.add(RegistryChange.of(current.stripped()));
				}
			});
			homeless.forEach(MoveRollback.this.router::reroute);
			MoveRollback.this.synchronizer.publish(changes);
			return take(here).thenCompose(this::resume)
				.thenCompose((resumed) -> take(anew))
				.thenCompose((taken) -> taken.isEmpty() ? CompletableFuture.completedStage(null)
						: run(taken, (ready) -> MoveRollback.this.supervisor.start(ready, true))
							.thenApply((failures) -> null));
		}

		private void stageOversized(String id, Suspended process, long token) {
			Snapshot oversized = process.oversized();
			if (oversized != null) {
				MoveRollback.this.supervisor.states().oversized().stage(id, token, oversized);
			}
		}

		private CompletionStage<Void> resume(List<Activation> here) {
			if (here.isEmpty()) {
				return CompletableFuture.completedStage(null);
			}
			ProcessSupervisor supervisor = MoveRollback.this.supervisor;
			return run(here, supervisor::resume).thenAccept((failures) -> here.forEach((activation) -> {
				String id = activation.spec().id();
				// Its state may wait in the directory for an instance that never was
				if (this.ours.contains(activation.token()) && supervisor.isUp(id, activation.epoch())) {
					MoveRollback.this.reports.settled(id, activation.epoch());
				}
			}));
		}

		/**
		 * Return whether a process has run nowhere else since it was suspended: it was
		 * given or taken back, or two sides of the cluster have merged, and the
		 * assignment continues under a higher epoch.
		 */
		private boolean isContinued(ProcessRecord current) {
			return this.ours.contains(current.token())
					|| InstanceCheck.isContinued(MoveRollback.this.supervisor.assignment(current.process()), current);
		}

	}

}
