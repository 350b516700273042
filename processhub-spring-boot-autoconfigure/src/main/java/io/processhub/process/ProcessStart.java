/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.process;

/**
 * The reason why an instance of a process starts.
 *
 * @since 0.1.0
 * @see ProcessContext#startCause()
 */
public enum ProcessStart {

	/**
	 * The process is new, and was started by code or by configuration.
	 */
	CREATED,

	/**
	 * The previous instance crashed or ended on this node, was stopped because the spec
	 * of the process had changed, or was stopped for a migration or passivation that was
	 * then aborted.
	 */
	RESTARTED,

	/**
	 * The process moved here from another node, or this instance is an additional
	 * replica.
	 */
	MOVED,

	/**
	 * The process failed over because its node was lost, or was recovered after a full
	 * cluster restart.
	 */
	TAKEN_OVER,

	/**
	 * The process was passivated, and has been activated by a message or a reminder. Also
	 * used when a process with a tag continues with a state that was kept, such as after
	 * {@code ensure} has listed it again.
	 */
	WOKEN

}
