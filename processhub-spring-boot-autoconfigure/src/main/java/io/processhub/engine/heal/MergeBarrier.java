/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.heal;

import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

import org.jspecify.annotations.Nullable;

import io.processhub.annotation.Durability;
import io.processhub.engine.protocol.MessageKind;
import io.processhub.engine.protocol.Requests;
import io.processhub.engine.support.HubContext;
import io.processhub.engine.support.ReconcileTrigger;
import io.processhub.engine.support.TimeLimit;
import io.processhub.engine.view.Cluster;
import io.processhub.engine.view.MemberListUpdater;
import io.processhub.engine.view.Nodes;
import io.processhub.supervisor.definition.ProcessType;

/**
 * Protects the state of {@code PERIODIC} and {@code NONE} processes when a partition
 * heals under {@code store-quorum}. The side that had the quorum can be the one that
 * joins, so the directory lacks its assignments until its nodes have finished their
 * {@link Rejoin}. A node that has merged or has lost its quorum waits for that before it
 * resumes or takes over processes. Thread-safe.
 */
public final class MergeBarrier {

	private static final Duration TIMEOUT = Duration.ofSeconds(10);

	private static final Duration ANNOUNCEMENT_TIMEOUT = Duration.ofSeconds(2);

	private final HubContext context;

	private final Nodes nodes;

	private final Requests requests;

	private final ReconcileTrigger trigger;

	private final @Nullable MemberListUpdater memberList;

	private volatile boolean closed;

	private CompletableFuture<Void> firstSweep = CompletableFuture.completedFuture(null);

	/**
	 * Identifies the requests whose replies open the barrier.
	 */
	private @Nullable Object round;

	public MergeBarrier(HubContext context, Nodes nodes, Requests requests, ReconcileTrigger trigger,
			@Nullable MemberListUpdater memberList) {
		this.context = context;
		this.nodes = nodes;
		this.requests = requests;
		this.trigger = trigger;
		this.memberList = context.types().values().stream().anyMatch(MergeBarrier::protects) ? memberList : null;
	}

	/**
	 * Return whether only the instances of a type have its newest state. Other types load
	 * that state from the store or from a register.
	 */
	static boolean protects(@Nullable ProcessType type) {
		return type != null && (type.durability() == Durability.PERIODIC || type.durability() == Durability.NONE);
	}

	/**
	 * Determine whether the assignments of this node replace those in the directory of
	 * the side that the node has just joined.
	 */
	CompletionStage<Boolean> isAuthoritative() {
		return (this.memberList != null) ? this.memberList.hasWonPartition() : CompletableFuture.completedStage(false);
	}

	public boolean isClosed() {
		return this.closed;
	}

	/**
	 * Return whether this node has a quorum, but has not resumed its processes yet.
	 */
	public synchronized boolean isResuming() {
		return (this.closed || !this.firstSweep.isDone()) && this.nodes.cluster().quorum();
	}

	/**
	 * Wait until the barrier is open, the quorum is lost, or the deadline has passed.
	 */
	public CompletionStage<Void> whenOpen(long deadline) {
		return TimeLimit.await(this.context, () -> !this.closed || !this.nodes.cluster().quorum(), deadline);
	}

	public synchronized void clusterChanged(Cluster before, Cluster after) {
		if (this.memberList == null) {
			return;
		}
		String local = this.context.node().id();
		boolean merged = !Objects.equals(before.member(local), after.member(local));
		if ((merged || (before.quorum() && !after.quorum())) && this.nodes.memberList().listed().isInEffect()) {
			this.closed = true;
			this.round = null;
		}
		// Notifications can overtake each other, so decide from the current snapshot
		Cluster cluster = this.nodes.cluster();
		if (!cluster.quorum() || cluster.undecided()) {
			this.round = null;
		}
		else if (this.closed && this.round == null) {
			Object round = new Object();
			this.round = round;
			this.context.background()
				.execute(() -> awaitRecoveries().whenComplete((recovered, failure) -> open(round)));
		}
	}

	/**
	 * Wait until each other node has recovered, left or timed out.
	 */
	private CompletionStage<Void> awaitRecoveries() {
		return TimeLimit
			.await(this.context, () -> this.nodes.cluster().complete(),
					this.context.now() + ANNOUNCEMENT_TIMEOUT.toNanos())
			.thenCompose((announced) -> askOthers(this.nodes.cluster()));
	}

	private CompletableFuture<Void> askOthers(Cluster cluster) {
		return CompletableFuture.allOf(cluster.others()
			.stream()
			.map((node) -> cluster.member(node.id()))
			.filter(Objects::nonNull)
			.filter((member) -> !this.nodes.isSilent(member))
			.map((member) -> this.requests.ask(member, MessageKind.AWAIT_RECOVERY, 0, TIMEOUT, (writer) -> {
			}))
			.toArray(CompletableFuture[]::new));
	}

	private synchronized void open(Object round) {
		if (this.round == round) {
			this.closed = false;
			this.firstSweep = this.trigger.sweep();
		}
	}

}
