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

/**
 * Triggers reconciliation before its next regular round.
 *
 * @since 0.1.0
 */
public final class ReconcileTrigger {

	private static final Duration SOON = Duration.ofMillis(500);

	private final HubContext context;

	private final Repeater rounds;

	private final Repeater sweeps;

	private final Set<Integer> requestedSlots = ConcurrentHashMap.newKeySet();

	public ReconcileTrigger(HubContext context, Supplier<? extends CompletionStage<?>> round,
			Supplier<? extends CompletionStage<?>> sweep) {
		this.context = context;
		this.rounds = new Repeater(context.background(), "Reconciliation of hub '" + context.hubId() + "'", round);
		this.sweeps = new Repeater(context.background(), "Sweep of hub '" + context.hubId() + "'", sweep);
	}

	/**
	 * Start a round of takeovers, moves and replication now.
	 * @return completes when a round that began after this call has ended
	 */
	public CompletableFuture<Void> wake() {
		return this.rounds.wake();
	}

	/**
	 * Start a round soon, because something could not be done now.
	 */
	public void later() {
		this.context.scheduler().schedule(SOON, this::wake);
	}

	/**
	 * Return whether a round is under way.
	 */
	public boolean isReconciling() {
		return this.rounds.isRunning();
	}

	/**
	 * Look for what events have missed: processes without an instance, and instances
	 * without an assignment.
	 * @return completes when a sweep that began after this call has ended
	 */
	public CompletableFuture<Void> sweep() {
		return this.sweeps.wake();
	}

	/**
	 * Start a sweep that also covers slots for which another node is responsible.
	 * @param slots the additional slots
	 */
	public void sweep(Collection<Integer> slots) {
		this.requestedSlots.addAll(slots);
		sweep();
	}

	/**
	 * Return the additional slots that were requested since the last call.
	 * @return the slots, in a set that the caller may change
	 */
	public Set<Integer> takeRequestedSlots() {
		Set<Integer> slots = new HashSet<>(this.requestedSlots);
		this.requestedSlots.removeAll(slots);
		return slots;
	}

}
