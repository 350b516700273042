/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.messages;

import java.time.Duration;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import io.processhub.engine.support.HubContext;

/**
 * Admits the tasks and messages of this node that have already lost a run, one at a time,
 * so that the next crash is attributed to one of them. Thread-safe.
 */
final class SuspectGate {

	/**
	 * How long a run that is not exclusive delays the next one. Without a limit, two
	 * unrelated crashes would make all long tasks run in sequence.
	 */
	private static final Duration HEAD_START = Duration.ofSeconds(10);

	/**
	 * The time that the head starts of all waiting suspects share.
	 */
	private static final Duration ALL_HEAD_STARTS = Duration.ofSeconds(30);

	/**
	 * The time without a crash that precedes an exclusive run, after one and after two
	 * lost runs. A crash loop with another cause ends the node before the run begins.
	 */
	private static final List<Duration> QUIET_PERIODS = List.of(Duration.ofSeconds(15), Duration.ofMinutes(1));

	/**
	 * How long a run may hold up the message of a process. The run may be waiting for
	 * that process.
	 */
	private static final Duration PREEMPTION_TIMEOUT = Duration.ofMinutes(1);

	private static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);

	private final Set<Suspect> waiting = new LinkedHashSet<>();

	private final Set<Suspect> running = new HashSet<>();

	private final HubContext context;

	private final Supplier<Duration> sinceCrash;

	private @Nullable Suspect latest;

	private long admittedAt;

	private int peakWaiting;

	private boolean timerSet;

	SuspectGate(HubContext context, Supplier<Duration> sinceCrash) {
		this.context = context;
		this.sinceCrash = sinceCrash;
	}

	/**
	 * Admit a suspect, or else let it wait for its {@linkplain Suspect#turn() turn}.
	 * @return whether the run may begin immediately
	 */
	synchronized boolean tryEnter(Suspect suspect) {
		if (this.waiting.isEmpty() && hasElapsed(ALL_HEAD_STARTS)) {
			this.peakWaiting = 0;
		}
		boolean admitted = isDue(suspect) && !isInHeadStart() && !conflicts(suspect);
		if (admitted) {
			admit(suspect);
		}
		else {
			this.waiting.add(suspect);
			this.peakWaiting = Math.max(this.peakWaiting, this.waiting.size());
			checkLater();
		}
		suspect.finished().thenRunAsync(() -> leave(suspect), this.context.background());
		return admitted;
	}

	private synchronized void leave(Suspect suspect) {
		this.waiting.remove(suspect);
		if (this.running.remove(suspect)) {
			advance();
		}
	}

	private void advance() {
		for (Iterator<Suspect> suspects = this.waiting.iterator(); suspects.hasNext() && !isInHeadStart();) {
			Suspect next = suspects.next();
			if (isDue(next) && (!conflicts(next) || (!next.task() && hasElapsed(PREEMPTION_TIMEOUT)))) {
				suspects.remove();
				giveTurn(next);
			}
		}
		if (!this.waiting.isEmpty()) {
			checkLater();
		}
	}

	private void giveTurn(Suspect next) {
		// A run that loses its isolation must not be blamed for the next crash
		RecordedRun preempted = (isExclusive() && this.latest != null) ? this.latest.run() : null;
		if (conflicts(next)) {
			this.running.clear();
		}
		if (!next.task()) {
			admit(next);
		}
		this.context.background().execute(() -> {
			CompletionStage<?> ready = (preempted != null) ? preempted.cancel()
					: CompletableFuture.completedStage(null);
			ready.whenComplete((reverted, failure) -> next.turn().complete(true));
		});
	}

	private void admit(Suspect suspect) {
		this.running.add(suspect);
		this.latest = suspect;
		this.admittedAt = this.context.now();
	}

	private boolean isDue(Suspect suspect) {
		return !suspect.exclusive() || this.sinceCrash.get().compareTo(QUIET_PERIODS.get(suspect.lostRuns() - 1)) >= 0;
	}

	private boolean conflicts(Suspect suspect) {
		return isExclusive() || (suspect.exclusive() && !this.running.isEmpty());
	}

	private boolean isExclusive() {
		return this.latest != null && this.latest.exclusive() && this.running.contains(this.latest);
	}

	private boolean isInHeadStart() {
		return this.running.contains(this.latest) && !hasElapsed(shareAtMost(HEAD_START));
	}

	private Duration shareAtMost(Duration limit) {
		return Duration.ofNanos(Math.min(limit.toNanos(), ALL_HEAD_STARTS.toNanos() / Math.max(1, this.peakWaiting)));
	}

	private boolean hasElapsed(Duration time) {
		return this.context.now() - this.admittedAt >= time.toNanos();
	}

	private void checkLater() {
		if (!this.timerSet) {
			this.timerSet = true;
			this.context.later(isInHeadStart() ? shareAtMost(CHECK_INTERVAL) : CHECK_INTERVAL, this::check);
		}
	}

	private synchronized void check() {
		this.timerSet = false;
		advance();
	}

	/**
	 * A run of a message that has lost earlier runs.
	 *
	 * @param exclusive whether the run must not overlap with that of any other suspect
	 * @param finished completes when the result of the run is stored
	 * @param turn completes when a waiting message to a process has been admitted, or
	 * when a waiting task should try again
	 */
	record Suspect(RecordedRun run, int lostRuns, boolean exclusive, boolean task, CompletableFuture<Boolean> finished,
			CompletableFuture<Boolean> turn) {
	}

}
