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
 * @since 0.1.0
 */
public record StopOptions(Duration timeout, boolean disableLogging) implements StopSettings {

	private static final StopOptions DEFAULTS = new StopOptions(Duration.ofSeconds(10), false);

	public StopOptions {
		Assert.notNull(timeout, "'timeout' must not be null");
		Assert.isTrue(!timeout.isNegative() && !timeout.isZero(), "'timeout' must be positive");
		timeout = Durations.bounded(timeout);
	}

	/**
	 * Return the default options: a timeout of ten seconds, with logging.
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
	@Override
	public StopOptions withTimeout(Duration timeout) {
		return new StopOptions(timeout, this.disableLogging);
	}

	/**
	 * Return a copy with logging on or off.
	 * @param disableLogging whether to suppress the log message for the stop
	 * @return the changed copy
	 */
	@Override
	public StopOptions withDisableLogging(boolean disableLogging) {
		return new StopOptions(this.timeout, disableLogging);
	}

}
