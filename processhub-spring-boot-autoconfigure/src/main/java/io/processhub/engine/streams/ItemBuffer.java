/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.streams;

import java.util.ArrayDeque;
import java.util.Deque;

import org.jspecify.annotations.Nullable;

/**
 * The items that wait for one subscriber on the node of the process, and the end of the
 * stream behind them. Items that rest on a state which is not safe yet are held apart.
 * Not thread-safe.
 */
final class ItemBuffer {

	/**
	 * How many more items may wait for a slow save, which is not the subscriber's fault.
	 */
	private static final int MAX_UNSAVED = 10_000;

	private final int capacity;

	private final boolean latest;

	private final boolean holding;

	private final Deque<Object> held = new ArrayDeque<>(0);

	private final Deque<Object> ready = new ArrayDeque<>();

	/**
	 * How many items were held so far, with the end.
	 */
	private long heldEver;

	private long marked;

	private long dropped;

	/**
	 * How many items may be ready beyond the capacity, because they have waited for a
	 * save.
	 */
	private int burst;

	/**
	 * Whether the end is among the items that are held or ready, or was taken.
	 */
	private boolean ended;

	/**
	 * Whether the end is ready, or was taken.
	 */
	private boolean sealed;

	/**
	 * Create a buffer.
	 * @param latest whether items are dropped when it is full, rather than the stream
	 * ending
	 * @param holding whether items are held until they are released
	 */
	ItemBuffer(int capacity, boolean latest, boolean holding) {
		this.capacity = capacity;
		this.latest = latest;
		this.holding = holding;
	}

	/**
	 * Add an item, or a {@link StreamEnd}.
	 */
	void add(Object item) {
		if (this.ended) {
			return;
		}
		if (!this.holding) {
			offer(item);
			return;
		}
		boolean full = this.held.size() - (this.latest ? 0 : MAX_UNSAVED) >= this.capacity
				&& !(item instanceof StreamEnd);
		if (full && this.latest && this.heldEver > this.marked) {
			// Not the oldest: if states are saved slowly, none would live to be released
			this.held.removeLast();
			this.heldEver--;
			this.dropped++;
		}
		Object next = (full && !this.latest) ? overflow() : item;
		this.ended = next instanceof StreamEnd;
		this.held.add(next);
		this.heldEver++;
	}

	private void offer(Object item) {
		if (this.sealed) {
			return;
		}
		boolean full = this.ready.size() - this.burst >= this.capacity && !(item instanceof StreamEnd);
		if (full && this.latest) {
			this.ready.remove();
			this.dropped++;
		}
		Object next = (full && !this.latest) ? overflow() : item;
		this.sealed = next instanceof StreamEnd;
		this.ended |= this.sealed;
		this.ready.add(next);
	}

	private StreamEnd overflow() {
		this.dropped++;
		return StreamEnd.OVERFLOW;
	}

	/**
	 * Return what {@link #release} takes to let go what is held now.
	 */
	long mark() {
		this.marked = this.heldEver;
		return this.marked;
	}

	void release(long mark) {
		if (!this.latest) {
			this.burst = Math.max(this.ready.isEmpty() ? 0 : this.burst, this.held.size() - 1);
		}
		while (!this.held.isEmpty() && this.heldEver - this.held.size() < mark) {
			offer(this.held.remove());
		}
	}

	/**
	 * End the stream after what is ready, unless it ends there anyway.
	 * @param safe whether what is held goes before the end, rather than being dropped
	 */
	void cut(StreamEnd end, boolean safe) {
		if (safe) {
			release(mark());
		}
		this.held.clear();
		offer(end);
	}

	/**
	 * Return whether no more items are taken in.
	 */
	boolean hasEnded() {
		return this.ended;
	}

	/**
	 * Return what is ready next: an item, the end, or {@code null} for nothing.
	 */
	@Nullable Object peek() {
		return this.ready.peek();
	}

	Object remove() {
		return this.ready.remove();
	}

	/**
	 * Return how many items were dropped since this was asked last.
	 */
	long takeDropped() {
		long count = this.dropped;
		this.dropped = 0;
		return count;
	}

}
