/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub;

import java.time.Duration;

/**
 * The settings of a stop: the {@link StopOptions}, and whether the processes are erased.
 * Immutable.
 *
 * @since 0.1.0
 */
public sealed interface StopSettings permits StopOptions, ErasingStopOptions {

	/**
	 * Return how long to wait for the processes to stop.
	 * @return the timeout
	 */
	Duration timeout();

	/**
	 * Return whether the result is not logged.
	 * @return whether logging is disabled
	 */
	boolean disableLogging();

	/**
	 * Return whether the durable messages of the processes are deleted too.
	 * @return whether the processes are erased
	 */
	default boolean erase() {
		return false;
	}

	/**
	 * Return a copy with the given timeout.
	 * @param timeout the timeout
	 * @return the copy
	 */
	StopSettings withTimeout(Duration timeout);

	/**
	 * Return a copy with logging on or off.
	 * @param disableLogging whether to disable logging
	 * @return the copy
	 */
	StopSettings withDisableLogging(boolean disableLogging);

	/**
	 * Return a copy that also deletes all durable messages for the processes, including
	 * dead letters and the idempotency keys of handled messages and calls. The messages
	 * are deleted even if a process does not exist or cannot be stopped.
	 * @param erase whether to erase the processes
	 * @return the copy
	 */
	default StopSettings withErase(boolean erase) {
		StopOptions options = new StopOptions(timeout(), disableLogging());
		return erase ? new ErasingStopOptions(options) : options;
	}

}
