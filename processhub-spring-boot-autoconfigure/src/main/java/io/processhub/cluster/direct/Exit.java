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
 * How the messages of a lane leave for another member. But for the senders, everything is
 * guarded by the monitor of the {@link Outgoing} that it belongs to.
 */
final class Exit {

	private static final int MAX_MESSAGES = 200_000;

	private static final long MAX_BYTES = 64L << 20;

	final Lane lane;

	/**
	 * How many threads are about to send by the detour, without a number.
	 */
	final AtomicInteger senders = new AtomicInteger();

	volatile Mode mode = Mode.PLAIN;

	/**
	 * What waits until the messages without a number have been delivered.
	 */
	final Deque<Packet> held = new ArrayDeque<>();

	private final MemoryBudget memory;

	private int messages;

	private long bytes;

	private int lastBacklog = Integer.MAX_VALUE;

	private long waitingSince;

	Exit(Lane lane, MemoryBudget memory) {
		this.memory = memory;
		this.lane = lane;
	}

	/**
	 * Return whether another message may wait. The memory budget never refuses those that
	 * coordinate the nodes.
	 */
	boolean hasRoomFor(int size) {
		return this.messages < MAX_MESSAGES && this.bytes < MAX_BYTES
				&& (this.lane == Lane.CONTROL || this.memory.admitsOutgoing(this.bytes, size));
	}

	/**
	 * Hold the messages of this lane until the detour has delivered the earlier ones.
	 */
	void hold() {
		this.mode = Mode.HELD;
		this.lastBacklog = Integer.MAX_VALUE;
	}

	/**
	 * Record the backlog of the detour, and return how long this lane has been held
	 * without any progress.
	 * @param backlog the number of messages that the detour has not delivered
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

	void entered(Packet packet) {
		this.messages++;
		this.memory.resize(this.bytes, this.bytes + packet.body().length);
		this.bytes += packet.body().length;
	}

	void left(Packet packet) {
		this.messages--;
		this.memory.resize(this.bytes, this.bytes - packet.body().length);
		this.bytes -= packet.body().length;
	}

	/**
	 * How messages leave.
	 */
	enum Mode {

		/**
		 * By the detour, as if there were no other way.
		 */
		PLAIN,

		/**
		 * Not yet: those before must not be overtaken.
		 */
		HELD,

		/**
		 * With a number, so that the way may change.
		 */
		NUMBERED

	}

}
