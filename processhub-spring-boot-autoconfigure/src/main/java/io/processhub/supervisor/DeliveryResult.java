/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor;

/**
 * The result of delivering a message to a process on this node.
 */
public enum DeliveryResult {

	/**
	 * The message was handled, or waits in the mailbox.
	 */
	ACCEPTED,

	/**
	 * The process is not on this node.
	 */
	ABSENT,

	/**
	 * The mailbox is full.
	 */
	FULL,

	/**
	 * The memory budget of the node has no room for the message.
	 */
	NO_MEMORY

}
