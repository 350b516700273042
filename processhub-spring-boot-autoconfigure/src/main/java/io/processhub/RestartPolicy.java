/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub;

/**
 * Determines whether a process is restarted after it ends. The names and meanings are
 * those of Erlang/OTP.
 *
 * @since 0.1.0
 */
public enum RestartPolicy {

	/**
	 * Always restart the process, whether it crashed or ended normally.
	 */
	PERMANENT,

	/**
	 * Restart the process after a crash, and remove it when it ends normally.
	 */
	TRANSIENT,

	/**
	 * Never restart the process; remove it when it crashes or ends.
	 */
	TEMPORARY

}
