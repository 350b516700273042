/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster;

/**
 * Best-effort broadcast from a hub to its counterparts on all other cluster members. The
 * cluster library distributes the messages, which may be lost, delayed, duplicated or
 * reordered. Users of this interface therefore need another way to recover missed
 * messages. Thread-safe.
 */
public interface Broadcast {

	/**
	 * Publish a message to the hub on all other members that have registered a handler.
	 * Never blocks.
	 * @param message the message, which must not be modified afterwards
	 * @throws io.processhub.ProcessUnavailableException if too many messages are waiting
	 * to be published
	 */
	void publish(byte[] message);

	/**
	 * Register the handler for the messages of other members. Only one handler can be
	 * registered at a time. May block briefly.
	 * @return a registration that removes the handler when it is closed
	 */
	Registration receive(BroadcastReceiver handler);

	/**
	 * Callback for incoming broadcast messages.
	 */
	@FunctionalInterface
	interface BroadcastReceiver {

		/**
		 * Handle a broadcast message. Must not throw an exception.
		 * @param member the sender, which is currently a member of the cluster
		 */
		void receive(String member, byte[] message);

	}

}
