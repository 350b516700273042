/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub;

import java.time.Duration;

import org.springframework.util.Assert;

import io.processhub.time.Durations;

/**
 * Options for stopping processes.
 *
 * @param timeout how long to wait for the processes to stop
 * @param disableLogging whether to suppress the log message for the stop
 * @param erase whether the durable messages of the processes are deleted too
 * @since 0.1.0
 */
public record StopOptions(Duration timeout, boolean disableLogging, boolean erase) {

	private static final StopOptions DEFAULTS = new StopOptions(Duration.ofSeconds(10), false, false);

	public StopOptions {
		Assert.notNull(timeout, "'timeout' must not be null");
		Assert.isTrue(!timeout.isNegative() && !timeout.isZero(), "'timeout' must be positive");
		timeout = Durations.bounded(timeout);
	}

	/**
	 * Return the default options: a timeout of ten seconds, with logging, and without
	 * erasure.
	 * @return the default options
	 */
	public static StopOptions defaults() {
		return DEFAULTS;
	}

	/**
	 * Return a copy with the given timeout.
	 * @param timeout how long to wait for the processes to stop
	 * @return the changed copy
	 */
	public StopOptions withTimeout(Duration timeout) {
		return new StopOptions(timeout, this.disableLogging, this.erase);
	}

	/**
	 * Return a copy with logging on or off.
	 * @param disableLogging whether to suppress the log message for the stop
	 * @return the changed copy
	 */
	public StopOptions withDisableLogging(boolean disableLogging) {
		return new StopOptions(this.timeout, disableLogging, this.erase);
	}

	/**
	 * Return a copy that also deletes all durable messages for the processes, including
	 * dead letters and the idempotency keys of handled messages and calls. The messages
	 * are deleted even if a process does not exist or cannot be stopped.
	 * @param erase whether to erase the processes
	 * @return the changed copy
	 */
	public StopOptions withErase(boolean erase) {
		return new StopOptions(this.timeout, this.disableLogging, erase);
	}

}
