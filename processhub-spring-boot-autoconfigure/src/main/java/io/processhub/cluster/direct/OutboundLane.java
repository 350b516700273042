/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.direct;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.atomic.AtomicInteger;

import io.processhub.cluster.Lane;
import io.processhub.memory.MemoryBudget;

/**
 * The outbound state of one lane to another member. All fields except {@link #senders}
 * are guarded by the monitor of the {@link Peer} that the lane belongs to.
 */
final class OutboundLane {

	private static final int MAX_MESSAGES = 200_000;

	private static final long MAX_BYTES = 64L << 20;

	final Lane lane;

	/**
	 * The number of threads that are about to send a message without a sequence number
	 * through the fallback.
	 */
	final AtomicInteger senders = new AtomicInteger();

	volatile Mode mode = Mode.UNSEQUENCED;

	/**
	 * The messages that are held until the earlier messages without sequence numbers have
	 * been delivered.
	 */
	final Deque<Packet> held = new ArrayDeque<>();

	private final MemoryBudget memory;

	private int messages;

	private long bytes;

	private int lastBacklog = Integer.MAX_VALUE;

	private long waitingSince;

	OutboundLane(Lane lane, MemoryBudget memory) {
		this.memory = memory;
		this.lane = lane;
	}

	/**
	 * Return whether another message can be queued. The memory budget does not apply to
	 * coordination messages.
	 */
	boolean hasCapacityFor(int size) {
		return this.messages < MAX_MESSAGES && this.bytes < MAX_BYTES
				&& (this.lane == Lane.CONTROL || this.memory.admitsOutgoing(this.bytes, size));
	}

	/**
	 * Hold the messages of this lane until the fallback has delivered the earlier ones.
	 */
	void hold() {
		this.mode = Mode.HELD;
		this.lastBacklog = Integer.MAX_VALUE;
	}

	/**
	 * Record the backlog of the fallback transport, and return for how long that backlog
	 * has not shrunk while this lane was held.
	 * @param backlog the number of messages that the fallback has not delivered
	 * @param now the monotonic clock, in nanoseconds
	 * @return the time in nanoseconds
	 */
	long stalledFor(int backlog, long now) {
		if (backlog < this.lastBacklog) {
			restartWait(now);
		}
		this.lastBacklog = backlog;
		return now - this.waitingSince;
	}

	void restartWait(long now) {
		this.waitingSince = now;
	}

	void recordEnqueued(Packet packet) {
		this.messages++;
		this.memory.resize(this.bytes, this.bytes + packet.body().length);
		this.bytes += packet.body().length;
	}

	void recordRemoved(Packet packet) {
		this.messages--;
		this.memory.resize(this.bytes, this.bytes - packet.body().length);
		this.bytes -= packet.body().length;
	}

	/**
	 * How the messages of a lane are sent.
	 */
	enum Mode {

		/**
		 * Messages are sent through the fallback, without sequence numbers.
		 */
		UNSEQUENCED,

		/**
		 * Messages are held, so that they do not overtake those that were sent without
		 * sequence numbers.
		 */
		HELD,

		/**
		 * Messages get sequence numbers, so that they can be retransmitted over either
		 * transport.
		 */
		SEQUENCED

	}

}
