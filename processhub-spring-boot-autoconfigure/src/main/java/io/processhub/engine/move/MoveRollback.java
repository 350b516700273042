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
import io.processhub.engine.rows.StoredProcesses;
import io.processhub.engine.support.HubContext;
import io.processhub.engine.support.TimeLimit;
import io.processhub.engine.view.Nodes;
import io.processhub.process.ProcessStart;
import io.processhub.registry.RegistryChange;
import io.processhub.state.Snapshot;
import io.processhub.supervisor.BatchListener;
import io.processhub.supervisor.CapturedState;
import io.processhub.supervisor.ProcessSupervisor;
import io.processhub.supervisor.StartFunction;
import io.processhub.supervisor.definition.Activation;
import io.processhub.supervisor.definition.ProcessType;
import io.processhub.supervisor.persistence.Assignment;
import io.processhub.time.Backoff;

/**
 * Rolls back the suspension of processes that were suspended on this node but have not
 * moved. Each process resumes here if the directory still assigns it to this node;
 * otherwise its messages are rerouted.
 */
public final class MoveRollback {

	private static final Backoff BACKOFF = Backoff.fixed(Duration.ofMillis(200));

	/**
	 * How long a rollback waits for its instances to start. A start that takes longer
	 * continues, but must not keep the other processes of the rollback from moving. A
	 * process that waits for its row or its replicated state has a busy mark of its own.
	 */
	private static final Duration START_TIMEOUT = Duration.ofMillis(100);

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
	 * Resume processes that were suspended on this node for a reason other than a move,
	 * such as a passivation that was called off.
	 * @return a stage that completes when none of them is suspended here any more
	 */
	public CompletionStage<Void> resumeHere(Map<String, CapturedState> waiting) {
		return new Suspension(this.context.node(), this.context.token(), (id) -> id).settle(waiting);
	}

	/**
	 * Claim the database rows of suspended processes again before they resume. If a node
	 * on the other side of a network partition has claimed a row in the meantime, the
	 * suspended instance is discarded. The process then starts anew, like any other
	 * process that is assigned to this node.
	 */
	private CompletionStage<?> take(Map<String, Activation> waiting, StartFunction start) {
		CompletionStage<?> started = this.stored.takeAndStart(waiting.values(), (taken) -> {
			// Mark the processes as started. They were already running, so they must not
			// be cleaned up as if their first start had failed
			this.stored.started(taken.activations().stream().map((each) -> each.spec().id()).toList());
			this.stored.started(taken.failures().keySet());
			taken.failures().keySet().forEach(this.router::reroute);
			return run(taken.activations(), start);
		});
		return TimeLimit.withTimeout(this.context, started, START_TIMEOUT, () -> null);
	}

	/**
	 * Start or resume processes with the given function.
	 * <p>
	 * If the state of a process is replicated and its assignment has changed, this node
	 * first acquires the replicated state again. The target of the move, or a node on the
	 * other side of a network partition, may have acquired it in the meantime.
	 * @return a stage that completes when all processes have started or failed
	 */
	private CompletionStage<?> run(List<Activation> activations, StartFunction start) {
		List<Activation> returned = new ArrayList<>();
		List<Activation> others = new ArrayList<>();
		for (Activation activation : activations) {
			Assignment own = this.supervisor.assignment(activation.spec().id());
			boolean reassigned = own == null || own.token() != activation.token() || own.epoch() != activation.epoch();
			((reassigned && this.replicated.isReplicated(activation.spec().type())) ? returned : others)
				.add(activation);
		}
		Map<String, Long> epochs = new HashMap<>();
		activations.forEach((activation) -> epochs.put(activation.spec().id(), activation.epoch()));
		BatchListener<Throwable> listener = (id, failure) -> discardHandover(id, epochs.getOrDefault(id, 0L));
		CompletionStage<Map<String, Throwable>> started = start.start(others, listener);
		return this.replicated.acquireAndStart(returned, start, listener).thenCompose((failures) -> {
			failures.keySet().forEach(this.router::reroute);
			return started;
		});
	}

	/**
	 * Discard the state that the directory may still hold for the target of the move,
	 * once the process runs here again.
	 */
	private void discardHandover(String id, long epoch) {
		if (this.supervisor.isUp(id, epoch)) {
			this.reports.settled(id, epoch);
		}
	}

	/**
	 * The processes that are suspended for one move.
	 */
	final class Suspension {

		private final HubNode target;

		private final UnaryOperator<String> recordIds;

		/**
		 * The tokens that mark an assignment as the return of a process to this node.
		 * With such an assignment, the suspended instance resumes instead of being
		 * replaced.
		 */
		private final Set<Long> resumableTokens = new HashSet<>();

		private final Map<String, ProcessRecord> lost = new HashMap<>();

		/**
		 * Create a suspension.
		 * @param target the target node of the move
		 * @param token the token of the move
		 * @param recordIds maps a process id to the record id of the instance that was on
		 * this node
		 */
		Suspension(HubNode target, long token, UnaryOperator<String> recordIds) {
			this.target = target;
			this.recordIds = recordIds;
			expectReturn(token);
		}

		/**
		 * Record the token with which a process is assigned to the target. If the target
		 * assigns the process back, it uses a token derived from this one, and the
		 * suspended instance may then resume.
		 */
		void expectReturn(long token) {
			this.resumableTokens.add(HandoverRequest.returnToken(token));
		}

		/**
		 * Expect the same returns as the suspension of the batch from which these
		 * processes were split off.
		 */
		void expectReturnsOf(Suspension other) {
			this.resumableTokens.addAll(other.resumableTokens);
		}

		/**
		 * Return whether the target has left the cluster, even if the view still contains
		 * it.
		 */
		boolean isTargetGone() {
			return MoveRollback.this.nodes.hasLeft(this.target);
		}

		/**
		 * Remember processes whose target node left the cluster before it confirmed their
		 * start. {@link #settle} assigns them back to this node.
		 * @param records the records that assigned the processes to the target
		 */
		void reclaim(Map<String, ProcessRecord> records) {
			this.lost.putAll(records);
		}

		/**
		 * Look up suspended processes in the directory, retrying until it responds.
		 * Resume those that are assigned to this node, and reroute the messages of the
		 * others.
		 * @return a stage that completes when none of them is suspended here any more
		 */
		CompletionStage<Void> settle(Map<String, CapturedState> waiting) {
			if (waiting.isEmpty()) {
				return CompletableFuture.completedStage(null);
			}
			return reassignLost(waiting)
				.thenCompose((taken) -> MoveRollback.this.synchronizer
					.resolve(waiting.keySet().stream().map(this.recordIds).toList()))
				.thenCompose((replies) -> resumeOrReroute(waiting, replies))
				.exceptionallyCompose((failure) -> MoveRollback.this.context.retry(BACKOFF, () -> settle(waiting)));
		}

		/**
		 * Assign the processes of a lost target back to this node, unless another node
		 * has already taken them over.
		 */
		private CompletionStage<?> reassignLost(Map<String, CapturedState> waiting) {
			if (this.lost.isEmpty() || !isTargetGone() || !MoveRollback.this.nodes.cluster().quorum()) {
				return CompletableFuture.completedStage(null);
			}
			long token = MoveRollback.this.context.token();
			this.resumableTokens.add(token);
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
		 * Resume the suspended processes that the directory assigns to this node, and
		 * reroute the messages of the others.
		 * @param replies the directory's responses by record id
		 * @return a stage that completes when the processes that belong here are running
		 */
		CompletionStage<Void> resumeOrReroute(Map<String, CapturedState> waiting,
				Map<String, DirectoryClient.RecordReply> replies) {
			Map<String, Activation> here = new HashMap<>();
			Map<String, Activation> restarting = new HashMap<>();
			List<String> elsewhere = new ArrayList<>();
			List<RegistryChange> changes = new ArrayList<>();
			HubContext context = MoveRollback.this.context;
			waiting.forEach((id, process) -> {
				String record = this.recordIds.apply(id);
				DirectoryClient.RecordReply reply = replies.get(record);
				ProcessRecord current = (reply != null) ? MoveRollback.this.synchronizer.learn(record, reply) : null;
				ProcessType type = (current != null) ? context.types().get(current.spec().type()) : null;
				if (reply == null || current == null || type == null || !current.node().equals(context.node().id())) {
					elsewhere.add(id);
					return;
				}
				Assignment own = MoveRollback.this.supervisor.assignment(id);
				if (own != null && InstanceCheck.of(own, current, context.node().id()) == InstanceCheck.AHEAD) {
					// The directory has an older epoch than the suspended instance,
					// because the merge after a network partition brought back an earlier
					// assignment. Resume with the instance's epoch and token. The next
					// sweep writes them back to the directory
					ProcessRecord ahead = current.withAssignment(own.epoch(), own.token());
					here.put(id, MoveRollback.this.replicas.activation(ahead, type, process.state()));
					stageOversized(id, process, own.token());
					return;
				}
				if (current.epoch() == process.epoch() || isContinued(current)) {
					stageOversized(id, process, current.token());
					here.put(id, MoveRollback.this.replicas.activation(current, type, process.state()));
				}
				else {
					// Another node has assigned the process to this node anew. Take the
					// state from the record, because the outcome of a rejected operation
					// carries no state
					restarting.put(id, MoveRollback.this.replicas.activation(current, type, current.handover())
						.withCause(ProcessStart.TAKEN_OVER));
				}
				if (current.epoch() != process.epoch()) {
					changes.add(RegistryChange.of(current.withoutHandover()));
				}
			});
			elsewhere.forEach(MoveRollback.this.router::reroute);
			MoveRollback.this.synchronizer.publish(changes);
			ProcessSupervisor supervisor = MoveRollback.this.supervisor;
			StartFunction restart = (ready, listener) -> supervisor.start(ready, true, listener);
			// Set the cause last, because it also determines how a row is taken
			StartFunction resume = (ready, listener) -> supervisor
				.resume(ready.stream().map((each) -> each.withCause(ProcessStart.RESTARTED)).toList(), listener);
			return take(here, resume).thenCombine(take(restarting, restart), (resumed, restarted) -> null);
		}

		private void stageOversized(String id, CapturedState process, long token) {
			Snapshot oversized = process.oversized();
			if (oversized != null) {
				MoveRollback.this.supervisor.states().oversized().stage(id, token, oversized);
			}
		}

		/**
		 * Return whether the suspended instance may resume under the given record,
		 * because the process has not run on another node in the meantime. This is the
		 * case if:
		 * <ul>
		 * <li>the target has assigned the process back,</li>
		 * <li>this node has taken the process back from a target that left, or</li>
		 * <li>only the epoch has changed, because a network partition has healed.</li>
		 * </ul>
		 */
		private boolean isContinued(ProcessRecord current) {
			return this.resumableTokens.contains(current.token())
					|| InstanceCheck.isContinued(MoveRollback.this.supervisor.assignment(current.process()), current);
		}

	}

}
