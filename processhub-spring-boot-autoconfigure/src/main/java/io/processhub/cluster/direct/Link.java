/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.direct;

/**
 * A connection to the same hub on another member. Packets arrive in the order in which
 * they were written, or not at all once it is down.
 *
 * @since 0.1.0
 */
public interface Link {

	/**
	 * Return the member at the other end.
	 * @return its name
	 */
	String member();

	/**
	 * Return whether this member has made the connection.
	 * @return whether it has, rather than the other one
	 */
	boolean isOwn();

	/**
	 * Put a packet behind those that wait to be sent. Never blocks.
	 */
	void write(Packet packet);

	/**
	 * Send what waits. Never blocks.
	 */
	void flush();

	/**
	 * Send what waits, on the calling thread if that can be. That spares a packet the
	 * wait for another thread, but it shares its way with no other. Never blocks.
	 */
	default void flushHere() {
		flush();
	}

	/**
	 * Close the connection, after what waits has been sent.
	 */
	void close();

}
