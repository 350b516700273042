/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.tasks;

import java.time.Duration;

import io.processhub.diagnostics.RunningAttempts;
import io.processhub.diagnostics.RunningAttempts.Status;
import io.processhub.engine.messages.ReceivedMessage;
import io.processhub.supervisor.definition.TaskType;

/**
 * A read-only view of a running attempt, for diagnostics.
 */
record AttemptProbe(ReceivedMessage message, long startedAt, AttemptCancellation cancellation) {

	/**
	 * The running time from which an attempt is worth a stack trace, which pauses the JVM
	 * briefly.
	 */
	private static final Duration SLOW = Duration.ofMillis(200);

	Status status(long now, Duration expectedDuration) {
		if (this.cancellation.isCancelled()) {
			return this.cancellation.isAbandoned() ? Status.ABANDONED : Status.CANCELLED;
		}
		return (duration(now).compareTo(expectedDuration) > 0) ? Status.HUNG : Status.RUNNING;
	}

	RunningAttempts.Attempt describe(long now, Duration expectedDuration) {
		return new RunningAttempts.Attempt(this.message.id(), TaskType.keyOf(this.message.processId()),
				this.message.attempt(), this.message.requester(), duration(now), status(now, expectedDuration),
				(duration(now).compareTo(SLOW) >= 0) ? this.cancellation.stack() : null);
	}

	private Duration duration(long now) {
		return Duration.ofNanos(now - this.startedAt);
	}

}
