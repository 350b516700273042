/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.reconcile;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

import org.apache.commons.logging.Log;

import io.processhub.engine.events.HookEvents;
import io.processhub.engine.lifecycle.Replicator;
import io.processhub.engine.move.Mover;
import io.processhub.engine.placement.Pins;
import io.processhub.engine.placement.UnreadableStates;
import io.processhub.engine.records.Synchronizer;
import io.processhub.engine.support.HubContext;
import io.processhub.engine.support.NodeReadiness;
import io.processhub.engine.support.ReconcileTrigger;
import io.processhub.engine.support.TimeLimit;
import io.processhub.engine.view.Cluster;
import io.processhub.logging.EscapingLog;

/**
 * Reconciles the processes on this node with the directory and the strategies, in
 * repeated rounds of takeovers, migrations and replication. Each round works from the
 * current state, so an event such as a view change only causes the next round to start
 * earlier.
 */
public final class Reconciler {

	private static final Log logger = EscapingLog.of(Reconciler.class);

	private static final Duration SHORT_DELAY = Duration.ofMillis(500);

	/**
	 * The delay before processes that postponed their migration during a rebalance are
	 * asked again.
	 */
	private static final Duration POSTPONED_RETRY_DELAY = Duration.ofSeconds(9);

	private final HubContext context;

	private final Synchronizer synchronizer;

	private final HookEvents events;

	private final NodeReadiness readiness;

	private final ReconcileTrigger trigger;

	private final UnreadableStates unreadable;

	private final Replicator replicator;

	private final Mover mover;

	private final Takeover takeover;

	private final OrphanBacklog backlog;

	private final Pins pins;

	/**
	 * The number of view changes since {@link #syncAndSweep()} last ran.
	 */
	private final AtomicInteger changes = new AtomicInteger();

	private final AtomicBoolean rebalancing = new AtomicBoolean();

	/**
	 * The number of rebalancing rounds whose moves have not all ended.
	 */
	private final AtomicInteger rebalancingRounds = new AtomicInteger();

	private volatile boolean running;

	public Reconciler(HubContext context, Synchronizer synchronizer, HookEvents events, NodeReadiness readiness,
			ReconcileTrigger trigger, UnreadableStates unreadable, Replicator replicator, Mover mover,
			Takeover takeover, OrphanBacklog backlog, Pins pins) {
		this.pins = pins;
		this.context = context;
		this.synchronizer = synchronizer;
		this.events = events;
		this.readiness = readiness;
		this.trigger = trigger;
		this.unreadable = unreadable;
		this.replicator = replicator;
		this.mover = mover;
		this.takeover = takeover;
		this.backlog = backlog;
	}

	public void start() {
		this.running = true;
	}

	public void stop() {
		this.running = false;
	}

	public boolean isRunning() {
		return this.running;
	}

	public boolean isWorking() {
		return this.trigger.isReconciling() || this.mover.isMoving();
	}

	public boolean isFailingOver() {
		return this.running && this.takeover.isPending();
	}

	/**
	 * Reconcile now, and also migrate the processes that would otherwise be allowed to
	 * stay on this node.
	 * @return completes when all processes have migrated or cannot migrate
	 */
	public CompletableFuture<Void> rebalance() {
		this.pins.clear();
		this.rebalancing.set(true);
		this.unreadable.clearRefusals();
		return this.trigger.reconcileNow().thenCompose((ended) -> whenRebalanced());
	}

	/**
	 * Retry the processes that postponed their migration during a rebalance.
	 */
	private void movePostponed() {
		this.rebalancing.set(true);
		this.trigger.reconcileNow();
	}

	/**
	 * Run further reconciliation rounds until the rebalance is complete or
	 * {@link NodeReadiness#mayAct()} returns {@code false}.
	 */
	private CompletableFuture<Void> whenRebalanced() {
		if ((this.rebalancingRounds.get() == 0 && !this.rebalancing.get()) || !this.readiness.mayAct()) {
			return CompletableFuture.completedFuture(null);
		}
		return this.context.after(SHORT_DELAY, this.trigger::reconcileNow).thenCompose((ended) -> whenRebalanced());
	}

	public void clusterChanged(Cluster before, Cluster after) {
		if (!this.running) {
			return;
		}
		if (before.view() != after.view() || before.undecided() != after.undecided()) {
			if (logger.isDebugEnabled()) {
				logger.debug("Hub '%s' on %s has %d nodes, %d of them take processes: %s".formatted(
						this.context.hubId(), this.context.node(), after.view().nodes().size(),
						after.view().targets().size(), after.view().nodes()));
			}
			this.trigger.reconcileNow();
			scheduleSyncAndSweep();
		}
	}

	/**
	 * Schedule a comparison of the registries with the directory, and a sweep for
	 * processes whose node is gone. All view changes until then are coalesced into one
	 * run.
	 */
	private void scheduleSyncAndSweep() {
		if (this.changes.getAndIncrement() == 0) {
			this.context.later(SHORT_DELAY, this::syncAndSweep);
		}
	}

	private void syncAndSweep() {
		boolean again = this.changes.getAndSet(0) > 1;
		this.synchronizer.publishDigests();
		this.trigger.sweep();
		if (again) {
			// Several view changes were coalesced into this run, and the last one may be
			// too recent for this run to cover its effects. Schedule another run
			scheduleSyncAndSweep();
		}
	}

	/**
	 * Run one reconciliation round.
	 * @return completes when the round has ended
	 */
	public CompletionStage<Void> reconcile() {
		this.pins.removeStale();
		HookEvents.Redistribution redistribution = this.events.pending();
		if (!this.readiness.mayAct()) {
			return CompletableFuture.completedStage(null);
		}
		boolean all = this.rebalancing.getAndSet(false);
		return TimeLimit
			.withDirectoryTimeout(this.context, "processes to be taken over",
					this.backlog.takeOver(this.takeover.findInherited()))
			.thenCompose((taken) -> moveMisplaced(all))
			.thenCompose((moved) -> this.replicator.addAllMissing())
			.handle((done, failure) -> {
				if (failure != null) {
					this.rebalancing.compareAndSet(false, all);
				}
				boolean moving = this.mover.hasSlowMoves();
				if (failure != null || !done) {
					this.trigger.reconcileLater();
				}
				else if (!moving && !(all && this.rebalancing.get())) {
					this.events.redistributed(redistribution);
				}
				this.events.locked(moving);
				return null;
			});
	}

	private CompletionStage<Void> moveMisplaced(boolean all) {
		Mover.Progress progress = this.mover.moveMisplaced(all);
		if (!all) {
			return progress.yielded();
		}
		this.rebalancingRounds.incrementAndGet();
		CompletionStage<Void> ended = progress.ended().thenAccept((complete) -> {
			if (!complete) {
				this.rebalancing.set(true);
				this.trigger.reconcileLater();
			}
			if (this.mover.hasDeferredMoves()) {
				this.context.later(POSTPONED_RETRY_DELAY, this::movePostponed);
			}
			this.rebalancingRounds.decrementAndGet();
		});
		return progress.yielded()
			.thenCompose((yielded) -> this.mover.isMoving() ? CompletableFuture.completedStage(null) : ended);
	}

}
