/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.direct;

import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Queue;
import java.util.function.Consumer;

import org.jspecify.annotations.Nullable;

/**
 * Restores the order of the messages from another member, regardless of the transport
 * that delivered them, and drops duplicates.
 */
final class InboundSequencer {

	private final Consumer<Packet> receiver;

	/**
	 * The messages that have arrived before their predecessors, by sequence number.
	 */
	private final Map<Long, Packet> outOfOrder = new HashMap<>();

	private final Queue<Packet> deliverable = new ArrayDeque<>();

	private boolean delivering;

	private volatile long received;

	/**
	 * Whether the other member has yet to announce the sequence number of its first
	 * message. Messages are dropped until it has done so.
	 */
	private boolean firstSequenceUnknown = true;

	InboundSequencer(Consumer<Packet> receiver) {
		this.receiver = receiver;
	}

	/**
	 * Return the sequence number up to which all messages have been received.
	 */
	long received() {
		return this.received;
	}

	/**
	 * Forget the received sequence numbers and the out-of-order messages, because the
	 * other member starts a new sequence.
	 */
	synchronized void reset() {
		this.outOfOrder.clear();
		this.received = 0;
		this.firstSequenceUnknown = true;
	}

	/**
	 * Set the first sequence number to expect, unless it is known already.
	 */
	synchronized void begin(long first) {
		if (this.firstSequenceUnknown) {
			this.received = first - 1;
			this.firstSequenceUnknown = false;
		}
	}

	/**
	 * Continue with the messages that the other member retransmits on a new connection.
	 * Earlier messages that are still missing will never arrive.
	 * @param first the sequence number of the first retransmitted message
	 */
	synchronized void resume(long first) {
		begin(first);
		this.outOfOrder.clear();
		this.received = Math.max(this.received, first - 1);
	}

	/**
	 * Accept a message, and deliver all messages that are now in sequence.
	 */
	void accept(Packet packet) {
		synchronized (this) {
			long number = packet.sequence();
			if (this.firstSequenceUnknown || number <= this.received) {
				return;
			}
			if (number != this.received + 1) {
				this.outOfOrder.putIfAbsent(number, packet);
				return;
			}
			Packet next = packet;
			while (next != null) {
				this.received++;
				this.deliverable.add(next);
				next = this.outOfOrder.isEmpty() ? null : this.outOfOrder.remove(this.received + 1);
			}
			if (this.delivering) {
				return;
			}
			this.delivering = true;
		}
		for (Packet next = next(); next != null; next = next()) {
			this.receiver.accept(next);
		}
	}

	private synchronized @Nullable Packet next() {
		Packet next = this.deliverable.poll();
		this.delivering = next != null;
		return next;
	}

}
