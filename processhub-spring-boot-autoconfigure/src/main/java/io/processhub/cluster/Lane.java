/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster;

/**
 * The kinds of traffic between two nodes. Each kind is queued separately, so that it does
 * not block the others.
 */
public enum Lane {

	/**
	 * Coordination messages that the nodes of a hub exchange, such as announcements and
	 * directory updates. They are handled on a thread of the transport that may block
	 * briefly. If a message blocks that thread for a second, the sender may consider it
	 * lost, and later messages may overtake it.
	 */
	CONTROL,

	/**
	 * Messages to processes.
	 */
	MESSAGE,

	/**
	 * Replies to messages. They are handled on any thread, so the handler must not block
	 * and must not run user code.
	 */
	REPLY

}
