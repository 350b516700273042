/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub;

/**
 * The run state of a process instance.
 *
 * @since 0.1.0
 */
public enum ProcessState {

	/**
	 * The instance is running, starting or restarting.
	 */
	RUNNING,

	/**
	 * The process failed permanently because it crashed more often than its hub allows.
	 * It can be started again explicitly.
	 */
	FAILED,

	/**
	 * The process is not running, because it may only run on a node that is absent, or
	 * because its newest state is on unreachable nodes. It resumes when those nodes
	 * return.
	 */
	WAITING

}
