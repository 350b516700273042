/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.support;

import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

import io.processhub.time.Backoff;

/**
 * Triggers the two background tasks of reconciliation. A <em>round</em> takes over,
 * migrates and replicates processes. A <em>sweep</em> looks for processes without an
 * instance, and for instances without an assignment.
 */
public final class ReconcileTrigger {

	private static final Backoff BACKOFF = Backoff.fixed(Duration.ofMillis(500));

	private final HubContext context;

	private final CoalescingTask rounds;

	private final CoalescingTask sweeps;

	private final Set<Integer> requestedSlots = ConcurrentHashMap.newKeySet();

	public ReconcileTrigger(HubContext context, Supplier<? extends CompletionStage<?>> round,
			Supplier<? extends CompletionStage<?>> sweep) {
		this.context = context;
		this.rounds = new CoalescingTask(context.background(), "Reconciliation of hub '" + context.hubId() + "'",
				round);
		this.sweeps = new CoalescingTask(context.background(), "Sweep of hub '" + context.hubId() + "'", sweep);
	}

	/**
	 * Start a round of takeovers, migrations and replication now.
	 * @return completes when a round that began after this call has ended
	 */
	public CompletableFuture<Void> reconcileNow() {
		return this.rounds.trigger();
	}

	/**
	 * Schedule a reconciliation round after a short delay, to retry work that cannot be
	 * done now.
	 */
	public void reconcileLater() {
		this.context.scheduler().schedule(this.context.delay(BACKOFF), this::reconcileNow);
	}

	/**
	 * Return whether a reconciliation round is in progress.
	 */
	public boolean isReconciling() {
		return this.rounds.isRunning();
	}

	/**
	 * Start a sweep, which repairs inconsistencies that event handling has missed:
	 * processes without an instance, and instances without an assignment.
	 * @return completes when a sweep that began after this call has ended
	 */
	public CompletableFuture<Void> sweep() {
		return this.sweeps.trigger();
	}

	/**
	 * Start a sweep that also covers the given directory slots, even if another node is
	 * responsible for sweeping them.
	 */
	public void sweep(Collection<Integer> slots) {
		this.requestedSlots.addAll(slots);
		sweep();
	}

	/**
	 * Remove and return the slots that were passed to {@link #sweep(Collection)} since
	 * the last call of this method.
	 * @return a set that the caller may modify
	 */
	public Set<Integer> takeRequestedSlots() {
		Set<Integer> slots = new HashSet<>(this.requestedSlots);
		this.requestedSlots.removeAll(slots);
		return slots;
	}

}
