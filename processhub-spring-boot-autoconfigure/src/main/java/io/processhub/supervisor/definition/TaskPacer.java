/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor.definition;

import java.time.Duration;

import org.jspecify.annotations.Nullable;

import io.processhub.process.ProcessContext;
import io.processhub.process.ProcessLifecycle;
import io.processhub.process.ProcessStart;

/**
 * The instance of a {@linkplain TaskType task queue}, which spaces the starts of its
 * tasks evenly. Times are readings of the monotonic clock. Not thread-safe.
 */
public final class TaskPacer implements ProcessLifecycle {

	/**
	 * The lateness of a timer that the following starts may make up for.
	 */
	private static final long TOLERANCE_NANOS = Duration.ofMillis(10).toNanos();

	private final long interval;

	private boolean continued;

	private @Nullable Long nextStart;

	TaskPacer(long interval) {
		this.interval = interval;
	}

	@Override
	public void started(ProcessContext context) {
		this.continued = context.startCause() != ProcessStart.CREATED;
	}

	/**
	 * Return the nanoseconds until the next task may start. The result is not positive if
	 * a task may start now.
	 */
	public long delay(long now) {
		if (this.nextStart == null) {
			// After a move or a failover, the previous node may just have started a task
			this.nextStart = this.continued ? now + this.interval : now;
		}
		return this.nextStart - now;
	}

	public void recordStart(long now) {
		this.nextStart = now + Math.max(delay(now), -TOLERANCE_NANOS) + this.interval;
	}

}
