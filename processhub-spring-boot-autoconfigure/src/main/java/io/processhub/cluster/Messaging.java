/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster;

import org.jspecify.annotations.Nullable;

/**
 * Exchanges messages between a hub and its counterparts on other members, which are the
 * hubs with the same id. Implementations are thread-safe and never block.
 */
public interface Messaging {

	/**
	 * Send a message to a member, with at-most-once delivery. Messages with the same
	 * member, lane and key arrive in the order in which they were sent. A message is
	 * dropped if its target is not a member of the cluster, or leaves.
	 * @param member the name of the target in {@link Membership}, which must not be the
	 * local member
	 * @param key the ordering key
	 * @param message the message, which must not be modified afterwards
	 */
	void send(String member, Lane lane, int key, byte[] message);

	/**
	 * Register the handler for incoming messages. Only one handler can be registered at a
	 * time.
	 * @return a registration that removes the handler when it is closed
	 */
	Registration receive(MessageReceiver handler);

	/**
	 * Callback for incoming messages.
	 */
	@FunctionalInterface
	interface MessageReceiver {

		/**
		 * Handle a message. Must not block or throw an exception.
		 * @param member the sender
		 * @param replying a callback with which the handler announces that it is about to
		 * send a reply, so that the transport can wait briefly and batch that reply with
		 * others. The handler must run it on this thread, before this method returns. Is
		 * {@code null} if the transport does not batch replies this way
		 */
		void receive(String member, Lane lane, byte[] message, @Nullable Runnable replying);

	}

}
