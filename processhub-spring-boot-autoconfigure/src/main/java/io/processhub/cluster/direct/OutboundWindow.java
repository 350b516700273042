/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.direct;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.stream.Stream;

import io.processhub.cluster.Lane;
import io.processhub.cluster.direct.OutboundLane.Mode;
import io.processhub.memory.MemoryBudget;

/**
 * Assigns sequence numbers to the messages for another member, and keeps the messages
 * until that member acknowledges them.
 */
final class OutboundWindow {

	private static final int MAX_IN_FLIGHT_WHEN_QUIET = 2;

	private final List<OutboundLane> lanes;

	private final Deque<Packet> unacknowledged = new ArrayDeque<>();

	private long lastSequence;

	OutboundWindow(MemoryBudget memory) {
		this.lanes = Stream.of(Lane.values()).map((lane) -> new OutboundLane(lane, memory)).toList();
	}

	OutboundLane lane(Lane lane) {
		return this.lanes.get(lane.ordinal());
	}

	/**
	 * Return the lowest sequence number that has not been acknowledged.
	 */
	long firstUnacknowledged() {
		Packet first = this.unacknowledged.peek();
		return (first != null) ? first.sequence() : this.lastSequence + 1;
	}

	boolean isEmpty() {
		if (!this.unacknowledged.isEmpty()) {
			return false;
		}
		for (OutboundLane outbound : this.lanes) {
			if (!outbound.held.isEmpty()) {
				return false;
			}
		}
		return true;
	}

	/**
	 * Return whether so few messages are in flight that another one is unlikely to follow
	 * immediately, in which case batching would not help.
	 */
	boolean isQuiet() {
		return this.unacknowledged.size() <= MAX_IN_FLIGHT_WHEN_QUIET;
	}

	/**
	 * Assign the next sequence number to a message, and keep it until it is acknowledged.
	 */
	Packet assignSequence(Packet message, long received) {
		Packet packet = Packet.message(message.lane(), ++this.lastSequence, received, message.key(), message.body());
		this.unacknowledged.add(packet);
		return packet;
	}

	/**
	 * Skip the sequence numbers up to the given one. No message may be unacknowledged.
	 */
	void continueAfter(long sequence) {
		this.lastSequence = Math.max(this.lastSequence, sequence);
	}

	/**
	 * Remove the messages that the other member has received.
	 * @return whether any message was removed
	 */
	boolean acknowledged(long received) {
		int before = this.unacknowledged.size();
		for (Packet first = this.unacknowledged.peek(); first != null
				&& first.sequence() <= received; first = this.unacknowledged.peek()) {
			this.unacknowledged.remove();
			lane(first.lane()).recordRemoved(first);
		}
		return this.unacknowledged.size() < before;
	}

	/**
	 * Discard the messages that have been sent but not acknowledged. The messages that a
	 * lane holds back have not been sent yet, and are kept.
	 */
	void clear() {
		acknowledged(this.lastSequence);
	}

	/**
	 * Return the oldest unacknowledged messages.
	 * @param bytes the total size after which no further message is added
	 */
	List<Packet> oldest(long bytes) {
		List<Packet> oldest = new ArrayList<>();
		long size = 0;
		for (Packet packet : this.unacknowledged) {
			if (size >= bytes) {
				break;
			}
			oldest.add(packet);
			size += packet.body().length + Packet.HEADER_SIZE;
		}
		return oldest;
	}

	/**
	 * Switch all lanes that have been sending through the fallback transport, without
	 * sequence numbers, to {@link Mode#HELD}. Their new messages then wait until the
	 * earlier ones have been delivered.
	 * @return whether any lane is in that mode now
	 */
	boolean hold() {
		boolean any = false;
		for (OutboundLane outbound : this.lanes) {
			if (outbound.mode == Mode.UNSEQUENCED) {
				outbound.hold();
			}
			any |= outbound.mode == Mode.HELD;
		}
		return any;
	}

	/**
	 * Return the lanes that hold back new messages until the fallback transport has
	 * delivered their earlier ones.
	 */
	List<OutboundLane> held() {
		return this.lanes.stream().filter((outbound) -> outbound.mode == Mode.HELD).toList();
	}

	/**
	 * Remove all pending messages: those that await an acknowledgement, and those that a
	 * lane has held back and not sent yet.
	 * @return the removed messages, in sending order for each lane
	 */
	List<Packet> takeAll() {
		List<Packet> waiting = new ArrayList<>(this.unacknowledged);
		this.unacknowledged.clear();
		this.lanes.forEach((outbound) -> {
			waiting.addAll(outbound.held);
			outbound.held.clear();
		});
		waiting.forEach((packet) -> lane(packet.lane()).recordRemoved(packet));
		return waiting;
	}

	/**
	 * Return whether a handshake has switched the lanes to sequence numbers.
	 */
	boolean isSequenced() {
		return this.lanes.stream().noneMatch((outbound) -> outbound.mode == Mode.UNSEQUENCED);
	}

	void setMode(Mode mode) {
		this.lanes.forEach((outbound) -> outbound.mode = mode);
	}

}
