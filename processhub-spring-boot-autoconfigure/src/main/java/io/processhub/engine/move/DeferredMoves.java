/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.move;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;

import org.jspecify.annotations.Nullable;

import io.processhub.engine.support.HubContext;
import io.processhub.engine.support.ReconcileTrigger;
import io.processhub.supervisor.ProcessSupervisor;

/**
 * Asks processes for their consent before they are moved, and remembers which processes
 * declined and which moves were aborted, so that both are retried after a backoff.
 */
final class DeferredMoves {

	/**
	 * The delay before a process that declined a move is asked again, or an aborted move
	 * is retried.
	 */
	static final Duration BACKOFF = Duration.ofSeconds(8);

	/**
	 * How long to wait for a busy process to respond. A process that takes longer is
	 * treated as having declined.
	 */
	private static final Duration LIMIT = Duration.ofMillis(500);

	private final HubContext context;

	private final ProcessSupervisor supervisor;

	private final ReconcileTrigger trigger;

	private final @Nullable Duration maxDelay;

	private final Map<String, Refusals> unwilling = new ConcurrentHashMap<>();

	/**
	 * Whether this node is being drained and the deadline of the drain has passed.
	 */
	private volatile boolean overdue;

	private final Map<String, Long> givenUp = new ConcurrentHashMap<>();

	DeferredMoves(HubContext context, ProcessSupervisor supervisor, ReconcileTrigger trigger,
			@Nullable Duration maxDelay) {
		this.context = context;
		this.trigger = trigger;
		this.maxDelay = maxDelay;
		this.supervisor = supervisor;
	}

	/**
	 * Ask processes whether they may be moved now.
	 * @return the ids of the processes that declined
	 */
	CompletionStage<Set<String>> ask(List<String> ids) {
		List<String> asked = ids.stream().filter((id) -> !isOverdue(id)).toList();
		return this.supervisor.unwilling(asked, LIMIT).thenApply((unwilling) -> {
			long now = this.context.now();
			long earliest = now;
			for (String id : ids) {
				Refusals before = recentRefusals(id);
				if (unwilling.contains(id)) {
					long first = (before != null) ? before.first() : now;
					earliest = (first - earliest < 0) ? first : earliest;
					this.unwilling.put(id, new Refusals(first, now));
				}
				else {
					this.unwilling.remove(id);
				}
			}
			if (this.maxDelay != null && !unwilling.isEmpty()) {
				Duration left = this.maxDelay.minusNanos(now - earliest);
				this.context.later((left.compareTo(BACKOFF) < 0) ? left : BACKOFF, this.trigger::wake);
			}
			return unwilling;
		});
	}

	/**
	 * Set whether all processes are moved without being asked.
	 */
	void overdue(boolean overdue) {
		this.overdue = overdue;
	}

	private boolean isOverdue(String id) {
		Refusals refusals = recentRefusals(id);
		return this.overdue || (this.maxDelay != null && refusals != null
				&& Duration.ofNanos(this.context.now() - refusals.first()).compareTo(this.maxDelay) >= 0);
	}

	/**
	 * Return the recent refusals of a process. If the process has not been asked for a
	 * while, its refusals belong to a move that is no longer planned, and are ignored.
	 */
	private @Nullable Refusals recentRefusals(String id) {
		Refusals refusals = this.unwilling.isEmpty() ? null : this.unwilling.get(id);
		return (refusals != null && this.context.now() - refusals.last() < 3 * BACKOFF.toNanos()) ? refusals : null;
	}

	/**
	 * Record that the moves of processes were aborted.
	 */
	void giveUp(Collection<String> ids) {
		long now = this.context.now();
		ids.forEach((id) -> this.givenUp.put(id, now));
	}

	/**
	 * Return whether a process has recently declined a move and is still allowed to stay.
	 */
	boolean isUnwilling(String id) {
		Refusals refusals = recentRefusals(id);
		return refusals != null && isRecent(refusals.last()) && !isOverdue(id);
	}

	/**
	 * Return whether any process has recently declined a move and is still allowed to
	 * stay.
	 */
	boolean isAnyUnwilling() {
		return this.unwilling.keySet().stream().anyMatch(this::isUnwilling);
	}

	/**
	 * Return whether the move of a process was aborted within the backoff period.
	 */
	boolean isTriedAlready(String id) {
		Long time = this.givenUp.isEmpty() ? null : this.givenUp.get(id);
		return time != null && isRecent(time);
	}

	/**
	 * Return whether a move of the process from this node was aborted, however long ago.
	 */
	boolean wasGivenUp(String id) {
		return this.givenUp.containsKey(id);
	}

	private boolean isRecent(long time) {
		return this.context.now() - time < BACKOFF.toNanos();
	}

	void retain(Collection<String> current) {
		if (!this.unwilling.isEmpty() || !this.givenUp.isEmpty()) {
			Set<String> here = Set.copyOf(current);
			this.unwilling.keySet().retainAll(here);
			this.givenUp.keySet().retainAll(here);
		}
	}

	/**
	 * The times at which a process first and last declined the same move.
	 */
	private record Refusals(long first, long last) {

	}

}
