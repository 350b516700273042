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
import org.apache.commons.logging.LogFactory;

import io.processhub.HubNode;
import io.processhub.ProcessUnavailableException;
import io.processhub.cluster.Membership;
import io.processhub.directory.ProcessRecord;
import io.processhub.directory.ReplicaId;
import io.processhub.engine.records.InstanceCheck;
import io.processhub.engine.records.Synchronizer;
import io.processhub.engine.support.Clearance;
import io.processhub.engine.support.HubContext;
import io.processhub.engine.support.ReconcileTrigger;
import io.processhub.engine.support.Repeater;
import io.processhub.engine.support.TimeLimit;
import io.processhub.engine.view.Cluster;
import io.processhub.engine.view.Nodes;
import io.processhub.registry.Registry;
import io.processhub.supervisor.ProcessSupervisor;
import io.processhub.supervisor.persistence.Assignment;

/**
 * Recovers this node after a pause, or after its side of a split has joined another.
 * While its view may be stale, it takes nothing over and moves nothing. After a pause, it
 * does not handle messages either.
 *
 * @since 0.1.0
 */
public final class Recovery {

	private static final Log logger = LogFactory.getLog(Recovery.class);

	/**
	 * When to compare with the directory after two sides have merged: the cluster library
	 * merges the slots of the smaller side one after the other.
	 */
	private static final List<Duration> LATER_LOOKS = List.of(Duration.ofMillis(500), Duration.ofSeconds(2),
			Duration.ofSeconds(5));

	private static final int MAX_DEFERRED = 10_000;

	private static final Duration RETRY_DELAY = Duration.ofMillis(100);

	/**
	 * How long a node that was paused, and finds most others gone, waits to rejoin them
	 * before it continues as a side of its own. They have probably removed it, rather
	 * than died.
	 */
	private static final Duration ALONE = Duration.ofSeconds(30);

	private final HubContext context;

	private final Registry registry;

	private final Synchronizer synchronizer;

	private final Rejoin rejoin;

	private final Nodes nodes;

	private final ProcessSupervisor supervisor;

	private final Membership membership;

	private final Clearance clearance;

	private final ReconcileTrigger trigger;

	private final Repeater rejoining;

	private String member;

	private boolean merged;

	private boolean stalled;

	private long stalledSince;

	/**
	 * The nodes that were present when this one was last known to be running without a
	 * pause.
	 */
	private List<HubNode> nodesBefore = List.of();

	/**
	 * Those of them that were missing at some time since the pause.
	 */
	private final Set<HubNode> missing = new HashSet<>();

	private List<Runnable> deferred = new ArrayList<>();

	public Recovery(HubContext context, Registry registry, Synchronizer synchronizer, Rejoin rejoin, Nodes nodes,
			ProcessSupervisor supervisor, Membership membership, Clearance clearance, ReconcileTrigger trigger) {
		this.context = context;
		this.registry = registry;
		this.synchronizer = synchronizer;
		this.rejoin = rejoin;
		this.nodes = nodes;
		this.supervisor = supervisor;
		this.membership = membership;
		this.clearance = clearance;
		this.trigger = trigger;
		this.member = membership.local();
		this.rejoining = new Repeater(context.background(), "Recovery of hub '" + context.hubId() + "'", this::rejoin);
	}

	/**
	 * Return whether this node's view may be stale.
	 * @return whether it must not act yet
	 */
	public synchronized boolean isUnderWay() {
		return this.merged || this.stalled || !this.member.equals(this.membership.local());
	}

	/**
	 * Defer a task while this node's view may be stale.
	 * @param task the task
	 * @return {@code false} if the view is current, and the task was not deferred
	 */
	public boolean defer(Runnable task) {
		if (!this.supervisor.isStalled() && !isUnderWay()) {
			return false;
		}
		synchronized (this) {
			if (this.deferred.size() < MAX_DEFERRED) {
				this.deferred.add(task);
			}
		}
		this.rejoining.wake();
		return true;
	}

	/**
	 * Wait until this node's view is current. An earlier start or stop would meet a
	 * directory that does not have the processes of this node yet.
	 * @param patience how long to wait at most
	 * @return completes then, at once if it is current, or exceptionally when the time is
	 * over
	 */
	public CompletionStage<Void> whenCertain(Duration patience) {
		CompletableFuture<Void> certain = new CompletableFuture<>();
		if (!defer(() -> certain.complete(null))) {
			return CompletableFuture.completedStage(null);
		}
		return TimeLimit.bound(this.context, certain, patience, () -> {
			throw new ProcessUnavailableException(this.context.hubId(), null,
					"This node was paused or cut off, and has not caught up with the others yet");
		});
	}

	/**
	 * Check whether this node has become another member, as it does when its side of the
	 * cluster joins another.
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
		logger.info("Hub '%s' on %s has joined another side of the cluster".formatted(this.context.hubId(),
				this.context.node()));
		this.rejoining.wake();
	}

	/**
	 * Remember the present nodes: the cluster library may be the first to notice that
	 * this node was paused, and remove the others.
	 * @param after the cluster as it is now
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
	 * Note that this node was paused.
	 */
	public void stalled() {
		synchronized (this) {
			this.stalled = true;
			this.missing.clear();
			this.stalledSince = this.context.now();
		}
		logger.warn(("Hub '%s' on %s was paused, and checks whether others have taken over its processes before it "
				+ "goes on")
			.formatted(this.context.hubId(), this.context.node()));
		this.rejoining.wake();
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
		CompletionStage<Boolean> back = startingOver ? startOver() : standing();
		return back.handle((known, failure) -> {
			if (failure != null || !known) {
				this.context.scheduler().schedule(RETRY_DELAY, this.rejoining::wake);
			}
			else {
				goOn(startingOver, current);
			}
			return null;
		});
	}

	private CompletionStage<Boolean> startOver() {
		return this.nodes.startOver().thenCompose((told) -> this.rejoin.startOver()).thenApply((read) -> true);
	}

	/**
	 * Check whether the others still count this node as a member.
	 */
	private CompletionStage<Boolean> standing() {
		return this.nodes.announce().thenApply((answered) -> answered && isAmongMost());
	}

	private synchronized boolean isAmongMost() {
		if (!this.stalled) {
			return true;
		}
		// The view may lag behind the members who were asked
		Cluster cluster = this.nodes.cluster();
		Set<String> members = new HashSet<>(this.membership.members());
		Predicate<HubNode> isPresent = (node) -> cluster.isHere(node) || members.contains(cluster.member(node.id()));
		Set<HubNode> left = this.nodesBefore.stream().filter(isPresent).collect(Collectors.toSet());
		// If one comes back, the side that it was on has joined this one
		boolean joined = left.stream().anyMatch(this.missing::contains);
		this.nodesBefore.stream().filter((node) -> !left.contains(node)).forEach(this.missing::add);
		long waited = this.context.now() - this.stalledSince;
		return joined || 2 * left.size() > this.nodesBefore.size() || isQuorum(cluster, isPresent)
				|| waited > ALONE.toNanos();
	}

	/**
	 * Return whether the present members are a quorum, so that no other side can be
	 * working. They need not be the nodes from before the pause, which may have
	 * restarted.
	 */
	private boolean isQuorum(Cluster cluster, Predicate<HubNode> isPresent) {
		Set<String> present = cluster.view()
			.nodes()
			.stream()
			.filter(isPresent)
			.map(HubNode::id)
			.collect(Collectors.toSet());
		return present.size() > 1 && this.nodes.required() > 1 && this.nodes.isQuorum(present);
	}

	private void goOn(boolean startedOver, String as) {
		List<Runnable> tasks;
		synchronized (this) {
			if (!this.member.equals(as) || (this.merged && !startedOver)) {
				this.rejoining.wake();
				return;
			}
			this.merged = false;
			this.stalled = false;
			tasks = this.deferred;
			this.deferred = new ArrayList<>();
		}
		this.supervisor.recover(this::isOutdated);
		remember(this.nodes.cluster());
		tasks.forEach(Runnable::run);
		this.trigger.sweep();
		if (startedOver) {
			this.rejoin.bringOrphans();
			LATER_LOOKS.forEach((delay) -> this.context.later(delay, this::lookAgain));
		}
	}

	/**
	 * Return whether a process was assigned anew without this node's knowledge, to this
	 * node or another. An assignment that continues under a new epoch does not count.
	 */
	private boolean isOutdated(String id, Assignment assignment) {
		ProcessRecord record = this.registry.get(ReplicaId.of(id, assignment.replica()));
		return record != null && InstanceCheck.isReplaced(assignment, record);
	}

	private void lookAgain() {
		if (this.clearance.isRunning() && !isUnderWay()) {
			this.synchronizer.loadMerged().thenRun(this.rejoin::bringOrphans).thenRun(this.trigger::sweep);
		}
	}

}
