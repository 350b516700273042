/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.move;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;

import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

import io.processhub.HubNode;
import io.processhub.directory.ProcessRecord;
import io.processhub.directory.ReplicaId;
import io.processhub.directory.SlotOperation;
import io.processhub.engine.lifecycle.ReturnedProcesses;
import io.processhub.engine.persistence.MixedClusterCopies;
import io.processhub.engine.protocol.FailureCode;
import io.processhub.engine.records.DirectoryClient;
import io.processhub.engine.records.DirectoryCommit;
import io.processhub.engine.records.Synchronizer;
import io.processhub.engine.routing.Router;
import io.processhub.engine.support.HubContext;
import io.processhub.engine.support.TimeLimit;
import io.processhub.logging.ErrorText;
import io.processhub.observation.HubObservation;
import io.processhub.observation.ObservationOutcome;
import io.processhub.registry.Registry;
import io.processhub.registry.RegistryChange;
import io.processhub.state.Snapshot;
import io.processhub.strategy.MigrationStrategy;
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

	private static final Log logger = LogFactory.getLog(MoveBatches.class);

	private static final int MAX_LOGGED_REASONS = 3;

	private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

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

	public MoveBatches(HubContext context, Registry registry, DirectoryClient directory, Synchronizer synchronizer,
			ProcessSupervisor supervisor, Router router, MixedClusterCopies copies, MoveRequests requests,
			StatePartSender stateParts, MoveRollback rollback) {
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
	}

	/**
	 * The move of one batch of processes to one target node.
	 */
	final class MoveBatch implements MigrationStrategy.Move {

		private final HubNode target;

		private final Map<String, ProcessRecord> records;

		private final boolean urgent;

		private final boolean canWait;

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

		private final int generation = MoveBatches.this.directory.generation();

		private final long token = MoveBatches.this.context.token();

		private final MoveRollback.Suspension suspension;

		private HubObservation observation = HubObservation.NONE;

		private volatile boolean stopping;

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
		 */
		MoveBatch(HubNode target, Map<String, ProcessRecord> records, boolean urgent, boolean canWait) {
			this.canWait = canWait;
			this.target = target;
			this.records = records;
			this.urgent = urgent;
			this.suspension = MoveBatches.this.rollback.new Suspension(target, this.token, this::recordId);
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
			return this.stopping;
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

		private void abortBlocked() {
			this.blocked.forEach((id, reason) -> this.aborted.put(id, "its state could not be exported: " + reason));
		}

		@Override
		public boolean isUrgent() {
			return this.urgent;
		}

		@Override
		public CompletionStage<Void> prepareThere(Duration timeout) {
			this.deadline = MoveBatches.this.context.now() + timeout.toNanos();
			Map<String, String> types = new HashMap<>();
			this.records.forEach((id, record) -> types.put(id, record.spec().type()));
			return MoveBatches.this.requests.prepare(this.target, timeout, types).thenAccept((failures) -> {
				this.aborted.putAll(failures);
				this.aborted.keySet().retainAll(this.records.keySet());
			});
		}

		@Override
		public CompletionStage<Void> stopHere() {
			ProcessSupervisor supervisor = MoveBatches.this.supervisor;
			Set<String> ids = this.records.keySet();
			this.stopping = true;
			return (this.canWait ? supervisor.suspendWithState(ids, this.blocked::put)
					: supervisor.suspendWithOversized(ids))
				.thenAccept((stopped) -> {
					this.stopping = false;
					this.suspended.putAll(stopped);
					abortBlocked();
				});
		}

		@Override
		public CompletionStage<Void> pauseHere(boolean withState, Duration limit) {
			List<String> moving = new ArrayList<>(this.records.keySet());
			moving.removeAll(this.aborted.keySet());
			Duration left = TimeLimit.remaining(MoveBatches.this.context, this.deadline);
			ProcessSupervisor supervisor = MoveBatches.this.supervisor;
			return supervisor
				.pause(moving, withState, (limit.compareTo(left) < 0) ? limit : left,
						this.canWait ? this.blocked::put : null)
				.thenAccept((paused) -> {
					this.suspended.putAll(paused);
					moving.removeIf((id) -> paused.containsKey(id) || !supervisor.contains(id));
					moving.forEach((id) -> this.aborted.put(id,
							"it was busy for longer than %d ms, or its state could not be exported"
								.formatted(limit.toMillis())));
					abortBlocked();
				});
		}

		@Override
		public CompletionStage<Void> transfer(boolean withState) {
			CompletionStage<Void> sent = CompletableFuture.completedStage(null);
			for (Map.Entry<String, CapturedState> entry : this.suspended.entrySet()) {
				Snapshot oversized = entry.getValue().oversized();
				if (withState && oversized != null) {
					sent = sent.thenCompose((previous) -> sendOversized(entry.getKey(), oversized));
				}
			}
			return sent.thenCompose((all) -> assign(withState));
		}

		private CompletionStage<Void> sendOversized(String id, Snapshot snapshot) {
			// Do not send the state if the target has a replica of the process, because
			// that replica continues with its own state
			CompletionStage<String> sent = (MoveBatches.this.registry.on(this.target.id(), id) != null)
					? CompletableFuture.completedStage("its new node has another instance of the process")
					: MoveBatches.this.stateParts.send(this.target, id, this.token, snapshot);
			return sent.handle((refusal, failure) -> {
				if (failure != null) {
					// Abort the move of this process. It resumes on this node, and the
					// move is planned again later
					this.aborted.put(id, ErrorText.message(FailureCode.unwrap(failure)));
				}
				else if (!refusal.isEmpty()) {
					logger.error(("Hub '%s', process '%s': its state could not be handed over and is lost. The "
							+ "process continues from its last copy, if there is one: the state is too large, and %s")
						.formatted(MoveBatches.this.context.hubId(), id, refusal));
				}
				return null;
			});
		}

		private CompletionStage<Void> assign(boolean withState) {
			if (this.suspension.isTargetGone() || this.suspended.isEmpty()) {
				this.suspended.keySet().forEach((id) -> this.aborted.put(id, "its new node has left"));
				return CompletableFuture.completedStage(null);
			}
			List<SlotOperation> assignments = new ArrayList<>();
			this.suspended.forEach((id, process) -> {
				if (process.oversized() != null && this.aborted.containsKey(id)) {
					return;
				}
				if (withState && process.state() == null) {
					// The stopped instance has no state. Clear any state that an earlier
					// move left in the directory, so that the new instance does not start
					// from it
					assignments.add(new SlotOperation.ClearHandover(recordId(id), process.epoch()));
				}
				assignments.add(assignment(id, process.epoch(),
						withState ? MoveBatches.this.copies.handover(id, process.state()) : null));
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
			if (this.transferred.isEmpty()) {
				return CompletableFuture.completedStage(null);
			}
			CompletableFuture<ReturnedProcesses> running = MoveBatches.this.requests
				.run(this.target, this.transferred.values(), this.observation.trace())
				.toCompletableFuture();
			pollRegistry(running);
			return running.thenAccept(this::recordReturned).whenComplete((started, failure) -> reclaimOversized());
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

		private void recordReturned(ReturnedProcesses back) {
			this.aborted.putAll(back.reasons());
			this.transferred.keySet().removeAll(back.reasons().keySet());
		}

		/**
		 * Poll the registry, and complete the given future once the target has announced
		 * that the processes run there. Without this fallback, a lost reply from the
		 * target would keep their messages buffered until the request times out.
		 */
		private void pollRegistry(CompletableFuture<ReturnedProcesses> running) {
			MoveBatches.this.context.later(POLL_INTERVAL, () -> {
				if (running.isDone()) {
					return;
				}
				if (this.transferred.values().stream().allMatch(this::isAnnounced)) {
					running.complete(new ReturnedProcesses(returnedHere(), Set.of()));
				}
				else {
					pollRegistry(running);
				}
			});
		}

		/**
		 * Return the processes that, according to the registry, the target has assigned
		 * back to this node. Used if the target's reply, which lists them, has not
		 * arrived.
		 * @return a generic reason by process id
		 */
		private Map<String, String> returnedHere() {
			Map<String, String> back = new HashMap<>();
			this.transferred.forEach((id, record) -> {
				ProcessRecord known = MoveBatches.this.registry.get(record.id());
				if (known != null && known.node().equals(MoveBatches.this.context.node().id())) {
					back.put(id, "its new node returned it");
				}
			});
			return back;
		}

		private boolean isAnnounced(ProcessRecord record) {
			ProcessRecord known = MoveBatches.this.registry.get(record.id());
			return known == null || known.epoch() >= record.epoch();
		}

		@Override
		public CompletionStage<Void> switchThere(Duration retention, boolean confirm) {
			if (this.transferred.isEmpty()) {
				return CompletableFuture.completedStage(null);
			}
			Duration trial = confirm ? TimeLimit.remaining(MoveBatches.this.context, this.deadline) : retention;
			HandoverRequest request = new HandoverRequest(MoveBatches.this.context.node().id(), trial, confirm,
					retention, List.copyOf(this.transferred.values()), this.observation.trace());
			return MoveBatches.this.requests.handOver(this.target, request).handle((back, failure) -> {
				if (failure == null) {
					recordReturned(back);
				}
				else if (this.suspension.isTargetGone()) {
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

}
