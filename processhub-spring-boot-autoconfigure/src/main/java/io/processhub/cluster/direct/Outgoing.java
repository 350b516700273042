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
import io.processhub.cluster.direct.Exit.Mode;
import io.processhub.memory.MemoryBudget;

/**
 * Assigns sequence numbers to the messages for another member, and keeps the messages
 * until that member acknowledges them.
 */
final class Outgoing {

	private static final int QUIET = 2;

	private final List<Exit> exits;

	private final Deque<Packet> unacknowledged = new ArrayDeque<>();

	private long last;

	Outgoing(MemoryBudget memory) {
		this.exits = Stream.of(Lane.values()).map((lane) -> new Exit(lane, memory)).toList();
	}

	Exit exit(Lane lane) {
		return this.exits.get(lane.ordinal());
	}

	/**
	 * Return the lowest sequence number that has not been acknowledged.
	 */
	long first() {
		Packet first = this.unacknowledged.peek();
		return (first != null) ? first.number() : this.last + 1;
	}

	boolean isEmpty() {
		if (!this.unacknowledged.isEmpty()) {
			return false;
		}
		for (Exit exit : this.exits) {
			if (!exit.held.isEmpty()) {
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
		return this.unacknowledged.size() <= QUIET;
	}

	/**
	 * Assign the next sequence number to a message, and keep it until it is acknowledged.
	 */
	Packet number(Packet message, long received) {
		Packet packet = Packet.message(message.lane(), ++this.last, received, message.key(), message.body());
		this.unacknowledged.add(packet);
		return packet;
	}

	/**
	 * Remove the messages that the other member has received.
	 * @return whether any message was removed
	 */
	boolean acknowledged(long received) {
		int before = this.unacknowledged.size();
		for (Packet first = this.unacknowledged.peek(); first != null
				&& first.number() <= received; first = this.unacknowledged.peek()) {
			this.unacknowledged.remove();
			exit(first.lane()).left(first);
		}
		return this.unacknowledged.size() < before;
	}

	/**
	 * Discard all unacknowledged messages. Held messages are kept.
	 */
	void clear() {
		acknowledged(this.last);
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
			size += packet.body().length + Packet.HEADER;
		}
		return oldest;
	}

	/**
	 * Hold all lanes that have been sending without sequence numbers.
	 * @return whether any lane is held
	 */
	boolean hold() {
		boolean any = false;
		for (Exit exit : this.exits) {
			if (exit.mode == Mode.PLAIN) {
				exit.hold();
			}
			any |= exit.mode == Mode.HELD;
		}
		return any;
	}

	/**
	 * Return the lanes that are held.
	 */
	List<Exit> held() {
		return this.exits.stream().filter((exit) -> exit.mode == Mode.HELD).toList();
	}

	/**
	 * Remove the unacknowledged and held messages of all lanes.
	 * @return the removed messages, in sending order for each lane
	 */
	List<Packet> takeAll() {
		List<Packet> waiting = new ArrayList<>(this.unacknowledged);
		this.unacknowledged.clear();
		this.exits.forEach((exit) -> {
			waiting.addAll(exit.held);
			exit.held.clear();
		});
		waiting.forEach((packet) -> exit(packet.lane()).left(packet));
		return waiting;
	}

	void open(Mode mode) {
		this.exits.forEach((exit) -> exit.mode = mode);
	}

}
