/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.hook;

/**
 * The reason why a process instance is started on a node.
 *
 * @since 0.1.0
 */
public enum StartCause {

	/**
	 * The start of the process was requested.
	 */
	REQUESTED,

	/**
	 * The process has moved from another node, or this is an additional replica of a
	 * process that runs elsewhere.
	 */
	MOVED,

	/**
	 * The previous node of the process is gone, or the process was assigned to this node
	 * but was not running.
	 */
	TAKEN_OVER

}
