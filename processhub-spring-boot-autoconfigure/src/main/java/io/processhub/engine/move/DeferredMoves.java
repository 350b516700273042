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
	private static final Duration REPLY_TIMEOUT = Duration.ofMillis(500);

	private final HubContext context;

	private final ProcessSupervisor supervisor;

	private final ReconcileTrigger trigger;

	private final @Nullable Duration maxDelay;

	private final Map<String, Refusals> refusals = new ConcurrentHashMap<>();

	/**
	 * Whether this node is being drained and the deadline of the drain has passed.
	 */
	private volatile boolean overdue;

	private final Map<String, Long> abortedAt = new ConcurrentHashMap<>();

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
		return this.supervisor.findUnwillingToMove(asked, REPLY_TIMEOUT).thenApply((declined) -> {
			long now = this.context.now();
			long earliest = now;
			for (String id : ids) {
				Refusals before = recentRefusals(id);
				if (declined.contains(id)) {
					long first = (before != null) ? before.first() : now;
					earliest = (first - earliest < 0) ? first : earliest;
					this.refusals.put(id, new Refusals(first, now));
				}
				else {
					this.refusals.remove(id);
				}
			}
			if (this.maxDelay != null && !declined.isEmpty()) {
				Duration left = this.maxDelay.minusNanos(now - earliest);
				this.context.later((left.compareTo(BACKOFF) < 0) ? left : BACKOFF, this.trigger::reconcileNow);
			}
			return declined;
		});
	}

	/**
	 * Set whether the deadline of a drain has passed, after which all processes are moved
	 * without being asked.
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
	 * Return when a process first and last declined to move, or {@code null} if it has
	 * not declined recently. Older refusals are ignored, because they belong to a move
	 * that is no longer planned.
	 */
	private @Nullable Refusals recentRefusals(String id) {
		Refusals refusals = this.refusals.isEmpty() ? null : this.refusals.get(id);
		return (refusals != null && this.context.now() - refusals.last() < 3 * BACKOFF.toNanos()) ? refusals : null;
	}

	/**
	 * Record that the moves of processes were aborted.
	 */
	void recordAborted(Collection<String> ids) {
		long now = this.context.now();
		ids.forEach((id) -> this.abortedAt.put(id, now));
	}

	/**
	 * Return whether a process has declined a move within the last {@link #BACKOFF}. The
	 * refusal no longer counts once the maximum delay of the move or the deadline of a
	 * drain has passed.
	 */
	boolean hasDeclined(String id) {
		Refusals refusals = recentRefusals(id);
		return refusals != null && isRecent(refusals.last()) && !isOverdue(id);
	}

	/**
	 * Return whether {@link #hasDeclined} is true for any process.
	 */
	boolean hasAnyDeclined() {
		return this.refusals.keySet().stream().anyMatch(this::hasDeclined);
	}

	/**
	 * Return whether the move of a process was aborted within the backoff period.
	 */
	boolean wasAbortedRecently(String id) {
		Long time = this.abortedAt.isEmpty() ? null : this.abortedAt.get(id);
		return time != null && isRecent(time);
	}

	/**
	 * Return whether a move of the process from this node was aborted, however long ago.
	 */
	boolean wasAborted(String id) {
		return this.abortedAt.containsKey(id);
	}

	private boolean isRecent(long time) {
		return this.context.now() - time < BACKOFF.toNanos();
	}

	void retain(Collection<String> current) {
		if (!this.refusals.isEmpty() || !this.abortedAt.isEmpty()) {
			Set<String> here = Set.copyOf(current);
			this.refusals.keySet().retainAll(here);
			this.abortedAt.keySet().retainAll(here);
		}
	}

	/**
	 * The times at which a process first and last declined the same move.
	 */
	private record Refusals(long first, long last) {

	}

}
