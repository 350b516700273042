/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.heal;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import java.util.stream.Collectors;

import org.apache.commons.logging.Log;

import io.processhub.HubNode;
import io.processhub.ProcessUnavailableException;
import io.processhub.cluster.Membership;
import io.processhub.directory.ProcessRecord;
import io.processhub.directory.ReplicaId;
import io.processhub.engine.records.InstanceCheck;
import io.processhub.engine.records.Synchronizer;
import io.processhub.engine.support.CoalescingTask;
import io.processhub.engine.support.HubContext;
import io.processhub.engine.support.NodeReadiness;
import io.processhub.engine.support.ReconcileTrigger;
import io.processhub.engine.support.TimeLimit;
import io.processhub.engine.view.Cluster;
import io.processhub.engine.view.Nodes;
import io.processhub.logging.EscapingLog;
import io.processhub.registry.Registry;
import io.processhub.supervisor.ProcessSupervisor;
import io.processhub.supervisor.persistence.Assignment;
import io.processhub.time.Backoff;

/**
 * Recovers this node after a JVM pause (a stall), or after a network partition has healed
 * and this node has joined the other side (a merge). While its view may be stale, the
 * node neither takes over nor migrates processes. After a pause, it does not handle
 * messages either.
 */
public final class Recovery {

	private static final Log logger = EscapingLog.of(Recovery.class);

	/**
	 * The delays at which the registry is compared with the directory again after a
	 * network partition has healed. Several checks are needed because the cluster library
	 * merges the directory slots of the smaller side one at a time.
	 */
	private static final List<Duration> RESYNC_DELAYS = List.of(Duration.ofMillis(500), Duration.ofSeconds(2),
			Duration.ofSeconds(5));

	private static final int MAX_DEFERRED = 10_000;

	private static final Backoff BACKOFF = Backoff.fixed(Duration.ofMillis(100));

	/**
	 * How long this node waits to rejoin the cluster if most other nodes are absent after
	 * a JVM pause. Most likely they have not crashed, but have removed this node from the
	 * cluster. After this timeout, the node continues without them.
	 */
	private static final Duration REJOIN_TIMEOUT = Duration.ofSeconds(30);

	private final HubContext context;

	private final Registry registry;

	private final Synchronizer synchronizer;

	private final Rejoin rejoin;

	private final Nodes nodes;

	private final ProcessSupervisor supervisor;

	private final Membership membership;

	private final NodeReadiness readiness;

	private final ReconcileTrigger trigger;

	private final CoalescingTask rejoining;

	private String member;

	private boolean merged;

	private boolean stalled;

	private volatile boolean closed;

	private long stalledSince;

	/**
	 * The nodes that were present before the JVM pause.
	 */
	private List<HubNode> nodesBefore = List.of();

	/**
	 * The nodes that were present before the JVM pause and have been absent at some time
	 * since. If one of them reappears, this node has rejoined the cluster and may resume.
	 */
	private final Set<HubNode> missing = new HashSet<>();

	private List<Runnable> deferred = new ArrayList<>();

	public Recovery(HubContext context, Registry registry, Synchronizer synchronizer, Rejoin rejoin, Nodes nodes,
			ProcessSupervisor supervisor, Membership membership, String initialMember, NodeReadiness readiness,
			ReconcileTrigger trigger) {
		this.context = context;
		this.registry = registry;
		this.synchronizer = synchronizer;
		this.rejoin = rejoin;
		this.nodes = nodes;
		this.supervisor = supervisor;
		this.membership = membership;
		this.readiness = readiness;
		this.trigger = trigger;
		this.member = initialMember;
		this.rejoining = new CoalescingTask(context.background(), "Recovery of hub '" + context.hubId() + "'",
				this::rejoin);
	}

	/**
	 * Return whether a recovery is in progress. If so, this node's view may be stale and
	 * the node must not act yet.
	 */
	public synchronized boolean isInProgress() {
		return this.merged || this.stalled || !this.member.equals(this.membership.local());
	}

	/**
	 * Defer a task until the recovery is complete, if this node's view may be stale. The
	 * task is dropped if too many tasks are already deferred.
	 * @return {@code false} if the view is current and the task was not deferred
	 */
	public boolean defer(Runnable task) {
		if (!this.supervisor.isStalled() && !isInProgress()) {
			return false;
		}
		synchronized (this) {
			if (this.deferred.size() < MAX_DEFERRED) {
				this.deferred.add(task);
			}
		}
		this.rejoining.trigger();
		return true;
	}

	/**
	 * Wait until this node's view is current. Starts and stops must wait for this,
	 * because during a recovery the directory may not contain the processes of this node
	 * yet.
	 * @return completes when the view is current, which may be immediately, or fails at
	 * the timeout
	 */
	public CompletionStage<Void> whenViewCurrent(Duration timeout) {
		CompletableFuture<Void> certain = new CompletableFuture<>();
		if (!defer(() -> certain.complete(null))) {
			return CompletableFuture.completedStage(null);
		}
		return TimeLimit.withTimeout(this.context, certain, timeout, () -> {
			throw new ProcessUnavailableException(this.context.hubId(), null,
					"This node was paused or isolated, and has not caught up with the other nodes yet");
		});
	}

	/**
	 * Start a recovery if the member id of this node has changed, which happens when a
	 * network partition heals and this node joins the other side.
	 */
	public void membersChanged() {
		synchronized (this) {
			String current = this.membership.local();
			if (current.equals(this.member)) {
				return;
			}
			this.member = current;
			this.merged = true;
		}
		logger.info("Hub '%s' on %s has rejoined the cluster after a network partition".formatted(this.context.hubId(),
				this.context.node()));
		this.rejoining.trigger();
	}

	/**
	 * Remember the present nodes, so that the recovery from a JVM pause can check which
	 * of them are left. Does nothing once a pause has been detected, because the cluster
	 * library may already have removed the other members as a result of the pause.
	 */
	public void clusterChanged(Cluster after) {
		if (!this.supervisor.isStalled()) {
			remember(after);
		}
	}

	private synchronized void remember(Cluster cluster) {
		if (!this.stalled) {
			this.nodesBefore = cluster.view().nodes();
		}
	}

	/**
	 * Start a recovery because this node was paused.
	 */
	public void stalled() {
		synchronized (this) {
			this.stalled = true;
			this.missing.clear();
			this.stalledSince = this.context.now();
		}
		logger.warn(("Hub '%s' on %s was paused, and checks whether others have taken over its processes before it "
				+ "resumes")
			.formatted(this.context.hubId(), this.context.node()));
		this.rejoining.trigger();
	}

	/**
	 * Stop retrying a recovery, because the hub has stopped on this node.
	 */
	public void close() {
		this.closed = true;
	}

	private CompletionStage<Void> rejoin() {
		boolean startingOver;
		String current;
		synchronized (this) {
			boolean waiting = !this.deferred.isEmpty() && !this.supervisor.isStalled();
			if (!this.merged && !this.stalled && !waiting) {
				return CompletableFuture.completedStage(null);
			}
			startingOver = this.merged;
			current = this.member;
		}
		CompletionStage<Boolean> back = CompletableFuture.completedStage(false);
		if (this.nodes.memberList().isConfirmed()) {
			back = startingOver ? reloadAfterMerge() : checkMembership();
		}
		return back.handle((known, failure) -> {
			if (failure != null || !known) {
				this.context.scheduler().schedule(this.context.delay(BACKOFF), this::retry);
			}
			else {
				resume(startingOver, current);
			}
			return null;
		});
	}

	private void retry() {
		if (!this.closed) {
			this.rejoining.trigger();
		}
	}

	private CompletionStage<Boolean> reloadAfterMerge() {
		return this.nodes.resetAfterMerge()
			.thenCompose((announced) -> this.rejoin.reloadAfterMerge())
			.thenApply((read) -> true);
	}

	/**
	 * Check whether the other nodes still consider this node a member.
	 */
	private CompletionStage<Boolean> checkMembership() {
		return this.nodes.announce().thenApply((replied) -> replied && mayResume());
	}

	private synchronized boolean mayResume() {
		if (!this.stalled) {
			return true;
		}
		// Count a node as present only if its member is still in the cluster, because the
		// view may still contain nodes that have already left
		Cluster cluster = this.nodes.cluster();
		Set<String> members = new HashSet<>(this.membership.members());
		Predicate<HubNode> isPresent = (node) -> cluster.isHere(node) || members.contains(cluster.member(node.id()));
		if (this.nodes.memberList().listed().isInEffect()) {
			return this.nodes.isQuorum(presentIds(cluster, isPresent));
		}
		Set<HubNode> remaining = this.nodesBefore.stream().filter(isPresent).collect(Collectors.toSet());
		// Resume if a previously absent node is back, because this node has then rejoined
		// the cluster. Also resume if most of the former nodes are present, if the
		// present nodes form a quorum, or after REJOIN_TIMEOUT
		boolean joined = remaining.stream().anyMatch(this.missing::contains);
		this.nodesBefore.stream().filter((node) -> !remaining.contains(node)).forEach(this.missing::add);
		long waited = this.context.now() - this.stalledSince;
		return joined || 2 * remaining.size() > this.nodesBefore.size() || isQuorum(cluster, isPresent)
				|| waited > REJOIN_TIMEOUT.toNanos();
	}

	/**
	 * Return whether the present nodes form a quorum, in which case no other side of a
	 * network partition can be running processes. Nodes that joined after the JVM pause
	 * count too, because a node that was restarted in the meantime has a new id.
	 */
	private boolean isQuorum(Cluster cluster, Predicate<HubNode> isPresent) {
		Set<String> present = presentIds(cluster, isPresent);
		return present.size() > 1 && this.nodes.required() > 1 && this.nodes.isQuorum(present);
	}

	private static Set<String> presentIds(Cluster cluster, Predicate<HubNode> isPresent) {
		return cluster.view().nodes().stream().filter(isPresent).map(HubNode::id).collect(Collectors.toSet());
	}

	private void resume(boolean startedOver, String as) {
		List<Runnable> tasks;
		boolean removedWhilePaused;
		synchronized (this) {
			if (!this.member.equals(this.membership.local())) {
				// membersChanged() is about to start the recovery from a merge
				return;
			}
			if (!this.member.equals(as) || (this.merged && !startedOver)) {
				this.rejoining.trigger();
				return;
			}
			removedWhilePaused = this.merged && this.stalled;
			this.merged = false;
			this.stalled = false;
			tasks = this.deferred;
			this.deferred = new ArrayList<>();
		}
		if (removedWhilePaused) {
			restartPassivatableProcesses();
		}
		this.supervisor.recover(this::isOutdated);
		remember(this.nodes.cluster());
		tasks.forEach(Runnable::run);
		this.trigger.sweep();
		if (startedOver) {
			this.rejoin.restoreOrphans();
			RESYNC_DELAYS.forEach((delay) -> this.context.later(delay, this::resync));
		}
	}

	/**
	 * Restart the stored processes that support passivation from their rows. Another node
	 * may have changed and then passivated such a process, which leaves no record in the
	 * directory that would show the local instance to be outdated.
	 */
	private void restartPassivatableProcesses() {
		this.supervisor.fence((id, type) -> type.isStored() && type.idle(id) != null).thenRun(this.trigger::sweep);
	}

	/**
	 * Return whether the local instance of a process is outdated, because the process has
	 * been reassigned (to any node) since the instance started. A record that has a newer
	 * epoch but the same request token is not a reassignment.
	 */
	private boolean isOutdated(String id, Assignment assignment) {
		ProcessRecord record = this.registry.get(ReplicaId.of(id, assignment.replica()));
		return record != null && InstanceCheck.isReplaced(assignment, record);
	}

	private void resync() {
		if (this.readiness.isRunning() && !isInProgress()) {
			this.synchronizer.loadMerged().thenRun(this.rejoin::restoreOrphans).thenRun(this.trigger::sweep);
		}
	}

}
