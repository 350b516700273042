/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Objects;

import org.jspecify.annotations.Nullable;

import io.processhub.time.Backoff;
import io.processhub.time.HubScheduler.Cancellable;

/**
 * The restart history of one process, which enforces the restart limit and computes the
 * backoff. Used only by the thread that holds the cell's {@code Turn}.
 */
final class RestartHistory {

	/**
	 * The minimum uptime in nanoseconds. If an instance crashes sooner, its restart
	 * counts as consecutive even if it has handled messages successfully.
	 */
	private static final long MIN_UPTIME = Duration.ofMillis(100).toNanos();

	/**
	 * The maximum backoff after a crash that a message has caused. Each such crash
	 * consumes a message, and a series of bad messages must not delay the good ones
	 * behind them for long.
	 */
	private static final Duration MAX_BACKOFF_AFTER_MESSAGE = Duration.ofSeconds(1);

	/**
	 * The time, in nanoseconds, for which crashes are treated as one incident. Identical
	 * crashes within this time are logged with a single stack trace. If an instance
	 * crashes within this time without having handled a message successfully, its restart
	 * counts as consecutive.
	 */
	private static final long INCIDENT_WINDOW = Duration.ofMinutes(1).toNanos();

	private final Deque<Long> recent = new ArrayDeque<>(2);

	private volatile @Nullable Cancellable pending;

	private int total;

	/**
	 * The number of consecutive restarts before the latest one. A restart is consecutive
	 * if the previous instance ran only briefly or handled no message successfully.
	 */
	private int consecutive;

	private long last;

	private long due;

	private @Nullable Class<?> error;

	private @Nullable StackTraceElement topFrame;

	private long lastTraceAt;

	/**
	 * Create a history.
	 * @param before the number of earlier restarts on other nodes
	 */
	RestartHistory(int before) {
		this.total = before;
	}

	/**
	 * Count a restart, unless it exceeds the restart limit.
	 * @param worked whether the process has handled a message successfully since the last
	 * restart
	 * @return whether the restart is allowed
	 */
	boolean admit(long nowNanos, boolean worked, SupervisorSettings settings) {
		long windowNanos = settings.restartWindow().toNanos();
		while (!this.recent.isEmpty() && nowNanos - this.recent.getFirst() > windowNanos) {
			this.recent.removeFirst();
		}
		if (this.recent.size() >= settings.maxRestarts()) {
			return false;
		}
		this.recent.addLast(nowNanos);
		long minUptime = Math.max(worked ? MIN_UPTIME : INCIDENT_WINDOW, this.due - this.last);
		boolean again = this.due != 0 && nowNanos - this.due <= minUptime;
		this.consecutive = again ? this.consecutive + 1 : 0;
		this.last = nowNanos;
		this.total++;
		return true;
	}

	/**
	 * Return the backoff for the restart that {@link #admit} has just counted. The
	 * backoff grows with the number of restarts within the restart window, or with the
	 * number of consecutive restarts if that is higher. Consecutive restarts count even
	 * outside the window, because they suggest that a dependency of the process is
	 * unavailable.
	 * @param random a random number from 0 to 1 for the jitter
	 * @param causedByMessage whether the crash was caused by a message other than a
	 * timer's
	 */
	Duration delay(Backoff backoff, double random, boolean causedByMessage) {
		Duration nominal = backoff.nominalDelay(steps());
		if (causedByMessage && nominal.compareTo(MAX_BACKOFF_AFTER_MESSAGE) > 0) {
			nominal = MAX_BACKOFF_AFTER_MESSAGE;
		}
		Duration delay = backoff.jittered(nominal, random);
		this.due = this.last + delay.toNanos();
		return delay;
	}

	private int steps() {
		return Math.max(this.consecutive, this.recent.size() - 1);
	}

	/**
	 * Return whether the stack trace of a crash should be logged. It is logged if the
	 * exception class or the top stack frame differs from the previous crash. An
	 * identical one is logged again only at the start of a new series of consecutive
	 * crashes, and at most once per {@link #INCIDENT_WINDOW}.
	 */
	boolean shouldLogStackTrace(Throwable crash) {
		StackTraceElement[] stack = crash.getStackTrace();
		StackTraceElement topFrame = (stack.length > 0) ? stack[0] : null;
		boolean different = crash.getClass() != this.error || !Objects.equals(topFrame, this.topFrame)
				|| (this.consecutive == 0 && this.last - this.lastTraceAt > INCIDENT_WINDOW);
		if (different) {
			this.lastTraceAt = this.last;
		}
		this.error = crash.getClass();
		this.topFrame = topFrame;
		return different;
	}

	/**
	 * Return whether the backoff has reached its maximum with the latest restart.
	 */
	boolean isAtLimit(Backoff backoff) {
		int steps = steps();
		return backoff.nominalDelay(steps).equals(backoff.maxDelay())
				&& backoff.nominalDelay(steps - 1).compareTo(backoff.maxDelay()) < 0;
	}

	/**
	 * Return the number of consecutive restarts, including the latest one.
	 */
	int consecutiveCount() {
		return this.consecutive + 1;
	}

	int total() {
		return this.total;
	}

	/**
	 * Return whether this history can be discarded, because more than
	 * {@link #INCIDENT_WINDOW} has passed since the last restart was due.
	 */
	boolean isExpired(long nowNanos) {
		return nowNanos - this.due > INCIDENT_WINDOW;
	}

	void pending(Cancellable restart) {
		this.pending = restart;
	}

	void cancelPending() {
		Cancellable restart = this.pending;
		if (restart != null) {
			restart.cancel();
			this.pending = null;
		}
	}

}
