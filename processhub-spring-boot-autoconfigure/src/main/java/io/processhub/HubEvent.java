/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub;

import java.time.Instant;
import java.util.List;

import org.jspecify.annotations.Nullable;

/**
 * An entry in the history of a hub, as observed by this node. An entry concerns either a
 * node or a group of processes that were affected together.
 *
 * @param time when the event began, according to the clock of this node
 * @param kind the kind of event
 * @param node the node on which the processes run after the event, or the node that the
 * event concerns
 * @param from the node on which the processes ran before, or {@code null} if they did not
 * move
 * @param processes the ids of the processes, or an empty list if the event concerns a
 * node
 * @param withoutState the number of stateful processes that started without their state
 * because it was lost with their node
 * @since 0.1.0
 * @see QueryOperations#history()
 */
public record HubEvent(Instant time, Kind kind, HubNode node, @Nullable HubNode from, List<String> processes,
		int withoutState) {

	public HubEvent {
		processes = List.copyOf(processes);
	}

	/**
	 * The kinds of event.
	 */
	public enum Kind {

		/**
		 * A node joined the hub and began to accept processes.
		 */
		NODE_JOINED,

		/**
		 * A node has handed over its processes and left.
		 */
		NODE_LEFT,

		/**
		 * A node was lost because it was killed, unresponsive or isolated.
		 */
		NODE_LOST,

		/**
		 * Processes moved between two running nodes, because a node joined or a rebalance
		 * was requested.
		 */
		REBALANCED,

		/**
		 * Processes moved because their node was about to leave.
		 */
		HANDED_OVER,

		/**
		 * Processes failed over to another node because their node was lost.
		 */
		TAKEN_OVER,

		/**
		 * Processes were restarted on the same node after they crashed or ended normally.
		 */
		RESTARTED,

		/**
		 * Processes failed permanently because they crashed more often than allowed.
		 */
		FAILED

	}

}
