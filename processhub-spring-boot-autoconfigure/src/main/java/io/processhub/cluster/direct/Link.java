/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.direct;

/**
 * A connection between a hub and its counterpart on another member. Packets arrive in the
 * order in which they were written. Packets that are in flight when the connection breaks
 * are lost.
 */
public interface Link {

	/**
	 * Return the name of the member at the other end.
	 */
	String member();

	/**
	 * Return whether the local member has initiated the connection.
	 */
	boolean isOutbound();

	/**
	 * Append a packet to the send queue. Never blocks.
	 */
	void write(Packet packet);

	/**
	 * Send the queued packets. Never blocks.
	 */
	void flush();

	/**
	 * Send the queued packets, on the calling thread if possible. This saves the handover
	 * to another thread, but prevents batching with later packets. Never blocks.
	 */
	default void flushOnCallingThread() {
		flush();
	}

	/**
	 * Close the connection after the queued packets have been sent.
	 */
	void close();

}
