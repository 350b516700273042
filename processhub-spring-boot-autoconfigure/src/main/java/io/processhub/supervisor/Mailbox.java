/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor;

import java.util.ArrayList;
import java.util.List;

import org.jspecify.annotations.Nullable;

import io.processhub.observation.ProcessMonitor;

/**
 * The messages that wait for a process. Guarded by the monitor of the cell.
 */
abstract class Mailbox {

	final Supervision supervision;

	private @Nullable Node head;

	private @Nullable Node tail;

	private int waiting;

	Mailbox(Supervision supervision) {
		this.supervision = supervision;
	}

	/**
	 * Return who may want to know how long messages wait.
	 */
	abstract ProcessMonitor monitor();

	final boolean isEmpty() {
		return this.head == null;
	}

	final int waiting() {
		return this.waiting;
	}

	private void count(int more) {
		this.waiting += more;
		this.supervision.waiting.add(more);
	}

	/**
	 * Put a message in.
	 */
	final void enqueue(Envelope envelope) {
		assert Thread.holdsLock(this);
		append(new Node(envelope, stamp()));
		count(1);
	}

	private int stamp() {
		return monitor().isActive() ? this.supervision.scheduler.stamp() : 0;
	}

	private void append(Node node) {
		if (this.tail == null) {
			this.head = node;
		}
		else {
			this.tail.next = node;
		}
		this.tail = node;
	}

	/**
	 * Put a message in before all others.
	 */
	final void enqueueFirst(Envelope envelope) {
		assert Thread.holdsLock(this);
		Node node = new Node(envelope, stamp());
		node.next = this.head;
		this.head = node;
		if (this.tail == null) {
			this.tail = node;
		}
		count(1);
	}

	/**
	 * Take the first message out; ticks of cancelled timers are dropped on the way.
	 * @return the message, or {@code null} if there is none
	 */
	final @Nullable Envelope dequeue() {
		assert Thread.holdsLock(this);
		Node node = this.head;
		while (node != null) {
			this.head = node.next;
			count(-1);
			if (this.head == null) {
				this.tail = null;
			}
			if (!(node.envelope instanceof Tick tick) || tick.taken()) {
				if (monitor().isActive()) {
					monitor().waited(this.supervision.scheduler.nanosSince(node.stamp));
				}
				return node.envelope;
			}
			node = this.head;
		}
		return null;
	}

	/**
	 * Take all messages out. The ticks of timers, which are nothing to others, are
	 * dropped.
	 */
	final List<Envelope> takeMessages() {
		return takeMessages(false);
	}

	final boolean isDurableNext() {
		return this.head != null && this.head.envelope instanceof DurableDelivery;
	}

	/**
	 * Take all messages out.
	 * @param leavesTicks whether the ticks of timers stay, rather than being dropped
	 */
	final List<Envelope> takeMessages(boolean leavesTicks) {
		assert Thread.holdsLock(this);
		if (this.head == null) {
			return List.of();
		}
		List<Envelope> taken = new ArrayList<>(this.waiting);
		Node first = this.head;
		this.head = null;
		this.tail = null;
		int ticks = 0;
		for (Node node = first; node != null;) {
			Node next = node.next;
			if (!(node.envelope instanceof Tick)) {
				taken.add(node.envelope);
			}
			else if (leavesTicks) {
				node.next = null;
				append(node);
				ticks++;
			}
			node = next;
		}
		count(ticks - this.waiting);
		return taken;
	}

	private static final class Node {

		private final Envelope envelope;

		private final int stamp;

		private @Nullable Node next;

		private Node(Envelope envelope, int stamp) {
			this.envelope = envelope;
			this.stamp = stamp;
		}

	}

}
