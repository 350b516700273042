/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.move;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;

import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

import io.processhub.HubNode;
import io.processhub.directory.ProcessRecord;
import io.processhub.directory.ReplicaId;
import io.processhub.directory.SlotOperation;
import io.processhub.engine.protocol.FailureCode;
import io.processhub.engine.records.DirectoryClient;
import io.processhub.engine.records.DirectoryCommit;
import io.processhub.engine.records.Synchronizer;
import io.processhub.engine.routing.Router;
import io.processhub.engine.support.CompletionGroups;
import io.processhub.engine.support.HubContext;
import io.processhub.engine.support.TimeLimit;
import io.processhub.engine.writer.MixedClusterCopies;
import io.processhub.logging.ErrorText;
import io.processhub.logging.EscapingLog;
import io.processhub.observation.HubObservation;
import io.processhub.observation.ObservationOutcome;
import io.processhub.registry.Registry;
import io.processhub.registry.RegistryChange;
import io.processhub.state.Snapshot;
import io.processhub.strategy.MigrationStrategy;
import io.processhub.supervisor.BatchListener;
import io.processhub.supervisor.CapturedState;
import io.processhub.supervisor.ProcessSupervisor;

/**
 * Moves batches of processes from this node to other nodes, using the steps that the
 * migration strategy chooses.
 * <p>
 * A single atomic directory operation transfers both the assignment and the state of a
 * process. If the move fails before that operation, the process stays here. If it fails
 * afterwards, the process belongs to the target node, or to the node that takes over from
 * the target.
 */
public final class MoveBatches {

	private static final Log logger = EscapingLog.of(MoveBatches.class);

	private static final int MAX_LOGGED_REASONS = 3;

	private final HubContext context;

	private final Registry registry;

	private final DirectoryClient directory;

	private final Synchronizer synchronizer;

	private final ProcessSupervisor supervisor;

	private final Router router;

	private final MixedClusterCopies copies;

	private final MoveRequests requests;

	private final StatePartSender stateParts;

	private final MoveRollback rollback;

	private final DeparturePassivator passivator;

	public MoveBatches(HubContext context, Registry registry, DirectoryClient directory, Synchronizer synchronizer,
			ProcessSupervisor supervisor, Router router, MixedClusterCopies copies, MoveRequests requests,
			StatePartSender stateParts, MoveRollback rollback, DeparturePassivator passivator) {
		this.context = context;
		this.registry = registry;
		this.directory = directory;
		this.synchronizer = synchronizer;
		this.supervisor = supervisor;
		this.router = router;
		this.copies = copies;
		this.requests = requests;
		this.stateParts = stateParts;
		this.rollback = rollback;
		this.passivator = passivator;
	}

	/**
	 * The move of one batch of processes to one target node.
	 * <p>
	 * If some processes finish a step while others are slow, the finished ones are split
	 * off into a new batch. The migration strategy is invoked for that batch too, and the
	 * steps that its processes have already taken complete immediately.
	 */
	final class MoveBatch implements MigrationStrategy.Move {

		private final HubNode target;

		private final Map<String, ProcessRecord> records;

		private final boolean urgent;

		private final boolean canWait;

		private final boolean leaving;

		/**
		 * The processes whose state cannot be serialized, with the reasons.
		 */
		private final Map<String, String> blocked = new ConcurrentHashMap<>();

		private final Map<String, CapturedState> suspended = new LinkedHashMap<>();

		private final Map<String, ProcessRecord> transferred = new LinkedHashMap<>();

		/**
		 * The processes whose move was aborted, with the reasons.
		 */
		private final Map<String, String> aborted = new LinkedHashMap<>();

		private final int generation;

		private final long token;

		/**
		 * Continues the move of a batch that is split off from this one.
		 */
		private final Consumer<MoveBatch> onSplit;

		private final Set<Step> begunSteps = ConcurrentHashMap.newKeySet();

		/**
		 * The steps that the processes had taken when this batch was split off.
		 */
		private final Set<Step> inheritedSteps;

		private final Set<Step> stepsInProgress = ConcurrentHashMap.newKeySet();

		private final MoveRollback.Suspension suspension;

		private HubObservation observation = HubObservation.NONE;

		private volatile boolean ended;

		private long deadline;

		private CompletionStage<Void> resumed = CompletableFuture.completedStage(null);

		/**
		 * Create a batch.
		 * @param records the records of the local instances by process id; the caller
		 * fills this map before the move begins
		 * @param urgent whether the processes move without preparing instances on the
		 * target
		 * @param canWait what to do with a process whose state cannot be handed over:
		 * {@code true} to abort its move, {@code false} to move it anyway
		 * @param leaving whether this node is being emptied, so that processes without
		 * work are passivated instead of moved
		 */
		MoveBatch(HubNode target, Map<String, ProcessRecord> records, boolean urgent, boolean canWait, boolean leaving,
				Consumer<MoveBatch> onSplit) {
			this.generation = MoveBatches.this.directory.generation();
			this.token = MoveBatches.this.context.token();
			this.onSplit = onSplit;
			this.inheritedSteps = Set.of();
			this.canWait = canWait;
			this.leaving = leaving;
			this.target = target;
			this.records = records;
			this.urgent = urgent;
			this.suspension = MoveBatches.this.rollback.new Suspension(target, this.token, this::recordId);
		}

		/**
		 * Split processes off from another batch.
		 */
		private MoveBatch(MoveBatch origin, Collection<String> ids) {
			this.generation = origin.generation;
			this.token = origin.token;
			this.onSplit = origin.onSplit;
			this.inheritedSteps = Set.copyOf(origin.begunSteps);
			this.begunSteps.addAll(this.inheritedSteps);
			this.canWait = origin.canWait;
			this.leaving = origin.leaving;
			this.target = origin.target;
			this.records = new LinkedHashMap<>();
			this.urgent = origin.urgent;
			this.deadline = origin.deadline;
			this.resumed = origin.resumed;
			this.suspension = MoveBatches.this.rollback.new Suspension(this.target, this.token, this::recordId);
			this.suspension.expectReturnsOf(origin.suspension);
			for (String id : ids) {
				this.records.computeIfAbsent(id, origin.records::remove);
				this.blocked.computeIfAbsent(id, origin.blocked::remove);
				this.suspended.computeIfAbsent(id, origin.suspended::remove);
				this.transferred.computeIfAbsent(id, origin.transferred::remove);
				this.aborted.computeIfAbsent(id, origin.aborted::remove);
			}
		}

		/**
		 * Set the observation that traces this move. {@link #end} completes it.
		 */
		void observe(HubObservation observation) {
			this.observation = observation;
		}

		int size() {
			return this.records.size();
		}

		List<String> ids() {
			return List.copyOf(this.records.keySet());
		}

		HubNode target() {
			return this.target;
		}

		/**
		 * Return whether this batch is waiting for its local instances to stop.
		 */
		boolean isStopping() {
			return this.stepsInProgress.contains(Step.STOP);
		}

		Set<String> moved() {
			return this.transferred.keySet();
		}

		/**
		 * Return the processes whose move was aborted, with the reasons.
		 */
		Map<String, String> aborted() {
			return this.aborted;
		}

		Set<String> blocked() {
			return this.blocked.keySet();
		}

		/**
		 * Run a step, and split off the processes that finish it early.
		 * @param participants the processes that take the step; the others have finished
		 * it at once
		 * @param recorder records the results of a group in the batch that continues with
		 * the group
		 */
		private <V> CompletionStage<Void> runStep(Step step, Set<String> participants,
				Function<BatchListener<V>, CompletionStage<Map<String, V>>> operation,
				BiConsumer<MoveBatch, CompletionGroups.Group<V>> recorder) {
			this.begunSteps.add(step);
			if (this.inheritedSteps.contains(step) || participants.isEmpty()) {
				return CompletableFuture.completedStage(null);
			}
			List<String> ids = ids();
			List<String> bystanders = ids.stream().filter((id) -> !participants.contains(id)).toList();
			this.stepsInProgress.add(step);
			return CompletionGroups.<V>run(MoveBatches.this.context, ids, (listener) -> {
				CompletionStage<Map<String, V>> results = operation.apply(listener);
				bystanders.forEach((id) -> listener.finished(id, null));
				return results;
			}, (group) -> {
				// A custom strategy may run two steps at once, or end without waiting for
				// one
				boolean splits = !group.last() && this.stepsInProgress.size() == 1 && !this.ended;
				MoveBatch batch = splits ? new MoveBatch(this, group.ids()) : this;
				recorder.accept(batch, group);
				if (splits) {
					this.onSplit.accept(batch);
				}
				return CompletableFuture.completedStage(null);
			}).whenComplete((done, failure) -> this.stepsInProgress.remove(step));
		}

		private void recordSuspended(CompletionGroups.Group<CapturedState> group) {
			this.suspended.putAll(group.results());
			this.blocked.forEach((id, reason) -> this.aborted.put(id, "its state could not be exported: " + reason));
		}

		private void recordAborted(CompletionGroups.Group<String> group) {
			this.aborted.putAll(group.results());
			this.transferred.keySet().removeAll(group.results().keySet());
		}

		@Override
		public boolean isUrgent() {
			return this.urgent;
		}

		@Override
		public CompletionStage<Void> prepareThere(Duration timeout) {
			Map<String, String> types = new HashMap<>();
			this.records.forEach((id, record) -> types.put(id, record.spec().type()));
			return runStep(Step.PREPARE, types.keySet(), (listener) -> {
				this.deadline = MoveBatches.this.context.now() + timeout.toNanos();
				return MoveBatches.this.requests.prepare(this.target, timeout, types, listener);
			}, MoveBatch::recordAborted);
		}

		@Override
		public CompletionStage<Void> stopHere() {
			ProcessSupervisor supervisor = MoveBatches.this.supervisor;
			Set<String> ids = new LinkedHashSet<>(this.records.keySet());
			return runStep(Step.STOP, ids,
					(listener) -> this.canWait ? supervisor.suspendWithState(ids, this.blocked::put, listener)
							: supervisor.suspendWithOversized(ids, listener),
					MoveBatch::recordSuspended);
		}

		@Override
		public CompletionStage<Void> pauseHere(boolean withState, Duration limit) {
			Set<String> moving = new LinkedHashSet<>(this.records.keySet());
			moving.removeAll(this.aborted.keySet());
			Duration left = TimeLimit.remaining(MoveBatches.this.context, this.deadline);
			Duration timeout = (limit.compareTo(left) < 0) ? limit : left;
			ProcessSupervisor supervisor = MoveBatches.this.supervisor;
			String reason = "it was busy for longer than %d ms, or its state could not be exported"
				.formatted(limit.toMillis());
			return this.<CapturedState>runStep(Step.PAUSE, moving, (listener) -> supervisor.pause(moving, withState,
					timeout, this.canWait ? this.blocked::put : null, listener), (batch, group) -> {
						group.ids()
							.stream()
							.filter((id) -> moving.contains(id) && !group.results().containsKey(id)
									&& supervisor.contains(id))
							.forEach((id) -> batch.aborted.put(id, reason));
						batch.recordSuspended(group);
					});
		}

		@Override
		public CompletionStage<Void> transfer(boolean withState) {
			if (this.inheritedSteps.contains(Step.ASSIGN)) {
				return CompletableFuture.completedStage(null);
			}
			Map<String, Snapshot> oversized = new LinkedHashMap<>();
			this.suspended.forEach(
					(id, process) -> oversized.computeIfAbsent(id, (key) -> withState ? process.oversized() : null));
			return runStep(Step.SEND_OVERSIZED, oversized.keySet(), (listener) -> sendOversized(oversized, listener),
					MoveBatch::recordAborted)
				.thenCompose((sent) -> passivate())
				.thenCompose((passivated) -> assign(withState));
		}

		private CompletionStage<Void> passivate() {
			return this.leaving
					? MoveBatches.this.passivator.passivate(this.suspended)
						.thenAccept((gone) -> gone.forEach(this.suspended::remove))
					: CompletableFuture.completedStage(null);
		}

		/**
		 * Send oversized snapshots one after the other.
		 * @return the reasons of the failed transfers by process id. These processes
		 * resume on this node, and their moves are planned again later
		 */
		private CompletionStage<Map<String, String>> sendOversized(Map<String, Snapshot> snapshots,
				BatchListener<String> listener) {
			Map<String, String> failures = new HashMap<>();
			CompletionStage<?> sent = CompletableFuture.completedStage(null);
			for (Map.Entry<String, Snapshot> entry : snapshots.entrySet()) {
				String id = entry.getKey();
				sent = sent.thenCompose((previous) -> sendOversized(id, entry.getValue())).exceptionally((failure) -> {
					failures.put(id, ErrorText.message(FailureCode.unwrap(failure)));
					return null;
				}).thenRun(() -> listener.finished(id, failures.get(id)));
			}
			return sent.thenApply((all) -> failures);
		}

		private CompletionStage<Void> sendOversized(String id, Snapshot snapshot) {
			// Do not send the state if the target has a replica of the process, because
			// that replica continues with its own state
			CompletionStage<String> sent = (MoveBatches.this.registry.on(this.target.id(), id) != null)
					? CompletableFuture.completedStage("its new node has another instance of the process")
					: MoveBatches.this.stateParts.send(this.target, id, this.token, snapshot);
			return sent.thenAccept((refusal) -> {
				if (!refusal.isEmpty()) {
					logger.error(("Hub '%s', process '%s': its state could not be handed over and is lost. The "
							+ "process continues from its last copy, if there is one: the state is too large, and %s")
						.formatted(MoveBatches.this.context.hubId(), id, refusal));
				}
			});
		}

		private CompletionStage<Void> assign(boolean withState) {
			this.begunSteps.add(Step.ASSIGN);
			if (this.suspension.isTargetGone() || this.suspended.isEmpty()) {
				this.suspended.keySet().forEach((id) -> this.aborted.put(id, "its new node has left"));
				return CompletableFuture.completedStage(null);
			}
			List<SlotOperation> assignments = new ArrayList<>();
			this.suspended.forEach((id, process) -> {
				if (process.oversized() != null && this.aborted.containsKey(id)) {
					return;
				}
				if (withState && process.state() == null && process.stored() == null) {
					// The stopped instance has no state. Clear any state that an earlier
					// move left in the directory, so that the new instance does not start
					// from it
					assignments.add(new SlotOperation.ClearHandover(recordId(id), process.epoch()));
				}
				byte[] state = withState ? MoveBatches.this.copies.handover(id, process.state()) : null;
				if (state == null) {
					assignments
						.addAll(ReminderCheckpoints.operations(recordId(id), process, MoveBatches.this.context.now()));
				}
				assignments.add(assignment(id, process.epoch(), state));
			});
			return MoveBatches.this.synchronizer.commit(assignments, this::transferred)
				.thenAccept(this::resumeRejected);
		}

		/**
		 * Return the directory operation that assigns an instance to the target.
		 * <p>
		 * If the first instance (replica 0) moves to a node that already has a replica of
		 * the process, the operation also removes the record of that replica. If there is
		 * state to hand over, a new instance replaces the replica. Otherwise the replica
		 * keeps running and becomes the first instance.
		 */
		private SlotOperation assignment(String id, long epoch, byte @Nullable [] state) {
			String record = recordId(id);
			ProcessRecord there = ReplicaId.isAdditionalReplica(record) ? null
					: MoveBatches.this.registry.on(this.target.id(), id);
			if (there == null) {
				return new SlotOperation.Assign(record, epoch, this.target.id(), this.token, state);
			}
			long continued = (state == null) ? there.token() : this.token;
			this.suspension.expectReturn(continued);
			return new SlotOperation.Assign(record, epoch, this.target.id(), continued, state, there.id());
		}

		private String recordId(String id) {
			ProcessRecord record = this.records.get(id);
			return (record != null) ? record.id() : id;
		}

		private Map<String, DirectoryClient.RecordReply> transferred(DirectoryCommit commit) {
			for (String id : this.suspended.keySet()) {
				ProcessRecord current = commit.accepted(recordId(id));
				if (current != null) {
					this.transferred.put(id, current);
					if (current.replicaNumber() == 0) {
						commit.publishReplacedReplicas(current);
					}
				}
			}
			return commit.replies();
		}

		private void resumeRejected(Map<String, DirectoryClient.RecordReply> replies) {
			Map<String, CapturedState> refused = new LinkedHashMap<>();
			this.suspended.forEach((id, process) -> {
				DirectoryClient.RecordReply reply = replies.get(recordId(id));
				if (reply != null && !reply.done() && reply.outcome().present() != null) {
					refused.put(id, process);
				}
			});
			// The directory has rejected the move of these processes. Resume them or
			// reroute their messages now, so that they do not wait for the rest of the
			// batch
			this.suspended.keySet().removeAll(refused.keySet());
			this.resumed = this.suspension.resumeOrReroute(refused, replies);
		}

		@Override
		public CompletionStage<Void> startThere() {
			List<ProcessRecord> assigned = List.copyOf(this.transferred.values());
			return runStep(Step.START, this.transferred.keySet(), (listener) -> MoveBatches.this.requests
				.run(this.target, assigned, this.observation.trace(), listener), MoveBatch::recordAborted)
				.whenComplete((started, failure) -> reclaimOversized());
		}

		/**
		 * If the target has left the cluster, take back the processes whose state was
		 * sent to it directly because it is too large for the directory. A failover would
		 * start them from their last checkpoint, whereas this node still has their
		 * current state.
		 */
		private void reclaimOversized() {
			this.suspended.forEach((id, process) -> {
				ProcessRecord record = this.transferred.get(id);
				if (process.oversized() != null && record != null && this.suspension.isTargetGone()) {
					this.transferred.remove(id);
					this.aborted.put(id, "its new node has left");
					this.suspension.reclaim(Map.of(id, record));
				}
			});
		}

		@Override
		public CompletionStage<Void> switchThere(Duration retention, boolean confirm) {
			Duration trial = confirm ? TimeLimit.remaining(MoveBatches.this.context, this.deadline) : retention;
			HandoverRequest request = new HandoverRequest(MoveBatches.this.context.node().id(), trial, confirm,
					retention, List.copyOf(this.transferred.values()), this.observation.trace());
			CompletionStage<Void> switched = runStep(Step.START, this.transferred.keySet(),
					(listener) -> MoveBatches.this.requests.handOver(this.target, request, listener),
					MoveBatch::recordAborted);
			return switched.exceptionally((failure) -> {
				if (this.suspension.isTargetGone()) {
					this.transferred.keySet().forEach((id) -> this.aborted.put(id, "its new node has left"));
					this.suspension.reclaim(this.transferred);
					this.transferred.clear();
				}
				else {
					logger.warn("Hub '%s' handed over %d processes to %s, which did not confirm that they run: %s"
						.formatted(MoveBatches.this.context.hubId(), this.transferred.size(), this.target,
								FailureCode.unwrap(failure)));
				}
				return null;
			});
		}

		@Override
		public CompletionStage<Void> forward() {
			for (ProcessRecord record : this.transferred.values()) {
				MoveBatches.this.router.whileHeld(record, () -> {
					if (MoveBatches.this.directory.isCurrent(this.generation)) {
						MoveBatches.this.registry.apply(RegistryChange.of(record));
					}
					MoveBatches.this.router.forward(record.process(), this.target);
				});
				this.suspended.remove(record.process());
			}
			return CompletableFuture.completedStage(null);
		}

		/**
		 * End the move. Processes that are still suspended here resume on the node that
		 * the directory names.
		 * @param failure the failure of the move, or {@code null}
		 * @return a stage that completes when no process of this batch is suspended here
		 * any more
		 */
		CompletionStage<Void> end(@Nullable Throwable failure) {
			this.ended = true;
			this.observation.end((failure != null) ? ObservationOutcome.FAILURE
					: ObservationOutcome.of(this.transferred.size(), this.aborted.size()), failure);
			String hub = MoveBatches.this.context.hubId();
			if (failure != null) {
				logger.warn("Move of %d processes of hub '%s' to %s failed: %s".formatted(size(), hub, this.target,
						FailureCode.unwrap(failure)));
			}
			if (!this.aborted.isEmpty()) {
				logger.warn("Move of %d of %d processes of hub '%s' to %s was aborted, and they stay here: %s"
					.formatted(this.aborted.size(), size(), hub, this.target,
							this.aborted.entrySet().stream().limit(MAX_LOGGED_REASONS).map(Object::toString).toList()));
			}
			return this.suspension.settle(this.suspended).thenCombine(this.resumed, (settled, resumed) -> settled);
		}

	}

	private enum Step {

		PREPARE, STOP, PAUSE, SEND_OVERSIZED, ASSIGN, START

	}

}
