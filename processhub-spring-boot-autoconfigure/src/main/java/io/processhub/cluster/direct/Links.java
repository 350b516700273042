/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.direct;

import org.jspecify.annotations.Nullable;

import io.processhub.cluster.Registration;
import io.processhub.cluster.direct.Contacts.Contact;

/**
 * Opens and accepts direct connections. Only members of the cluster can connect.
 */
public interface Links extends AutoCloseable {

	/**
	 * Start accepting connections.
	 * @param host the address to listen on
	 * @param port the first port to try
	 * @param ports the number of ports to try
	 * @return the connection details of this member, or {@code null} if no port is free,
	 * in which case this member can only open outbound connections
	 */
	@Nullable Contact listen(String host, int port, int ports);

	/**
	 * Accept connections for a hub until the returned registration is closed.
	 * @param contacts the lookup for the connection details of other members
	 * @param listener the listener for the connections of the hub
	 */
	HubLinks open(String hub, Contacts contacts, LinkListener listener);

	/**
	 * Close all connections.
	 */
	@Override
	void close();

	/**
	 * The connections of a hub.
	 */
	interface HubLinks extends Registration {

		/**
		 * Start connecting to a member. The listener is notified of the outcome.
		 */
		void connect(String member);

	}

	/**
	 * Listener for connection events. It is called on I/O threads, and must not block or
	 * throw an exception.
	 */
	interface LinkListener {

		/**
		 * Called when a connection has been established.
		 */
		void connected(Link link);

		/**
		 * Called when a packet has been received.
		 */
		void received(Link link, Packet packet);

		/**
		 * Called when a connection has been closed.
		 */
		void closed(Link link);

		/**
		 * Called when an attempt to connect to a member has failed.
		 * @param refused whether the member has explicitly rejected the handshake,
		 * because it does not run the hub or uses another protocol version
		 */
		void failed(String member, boolean refused);

	}

}
