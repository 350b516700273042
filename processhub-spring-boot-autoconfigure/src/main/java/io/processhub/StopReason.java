/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub;

/**
 * The reason why an instance of a process stops.
 *
 * @since 0.1.0
 */
public enum StopReason {

	/**
	 * The process was stopped on request, stopped itself, or ended normally.
	 */
	STOPPED,

	/**
	 * The process continues in a new instance, either on another node or, after the
	 * transaction of a handler was rolled back, on the same node. This reason is also
	 * used when a process is passivated.
	 */
	MIGRATED,

	/**
	 * The instance crashed. It is replaced by a new instance unless the process has
	 * failed permanently.
	 */
	CRASHED,

	/**
	 * The hub is stopping on this node.
	 */
	SHUTDOWN,

	/**
	 * The instance lost its assignment, or may have lost it, typically because another
	 * node has taken over the process.
	 */
	FENCED,

	/**
	 * This node is on a side of a network partition that has no quorum. When the quorum
	 * is restored, the process continues here with its state, unless another node has
	 * taken it over.
	 */
	PARTITIONED

}
