/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.process;

/**
 * A handle to a timer of a process instance. All timers are cancelled when their instance
 * stops.
 *
 * @since 0.1.0
 */
@FunctionalInterface
public interface ProcessTimer {

	/**
	 * Cancel the timer, and drop a tick that is already queued in the mailbox. Cancelling
	 * again has no effect.
	 */
	void cancel();

}
