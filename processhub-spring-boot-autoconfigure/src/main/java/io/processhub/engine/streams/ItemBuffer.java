/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.streams;

import java.util.ArrayDeque;
import java.util.Deque;

import org.jspecify.annotations.Nullable;

import io.processhub.memory.MemoryBudget;

/**
 * Buffers the items of one subscription on the node of the process, followed by the end
 * marker ({@link StreamEnd}). There are two queues. An item is <em>held</em> while the
 * process state that it depends on has not been persisted. It is then released to the
 * <em>ready</em> queue, from which it is sent. Not thread-safe.
 */
final class ItemBuffer {

	/**
	 * How many items beyond the capacity may wait for the process state to be persisted,
	 * so that a slow save does not fail the stream of a subscriber that keeps up.
	 */
	private static final int MAX_UNSAVED = 10_000;

	private final int capacity;

	private final boolean latest;

	private final boolean holding;

	private final ReplayAllowance replay;

	private final Deque<Object> held = new ArrayDeque<>(0);

	private final Deque<Object> ready = new ArrayDeque<>();

	/**
	 * The number of items that have been added to the held queue so far, including the
	 * end marker.
	 */
	private long heldTotal;

	private long marked;

	private long dropped;

	/**
	 * How many items the ready queue may contain beyond its capacity. Needed because a
	 * completed save releases all the items that have waited for it at once.
	 */
	private int burst;

	/**
	 * Whether the end marker has been added to this buffer, even if it is still held.
	 */
	private boolean ended;

	/**
	 * Whether the end marker has been added to the ready queue, which then accepts no
	 * more items.
	 */
	private boolean sealed;

	/**
	 * Create a buffer.
	 * @param latest whether a full buffer drops items instead of failing the stream
	 * @param holding whether items wait for the process state to be persisted, which is
	 * signalled by {@link #release}
	 * @param memory the budget for a replay
	 */
	ItemBuffer(int capacity, boolean latest, boolean holding, MemoryBudget memory) {
		this.capacity = capacity;
		this.latest = latest;
		this.holding = holding;
		this.replay = new ReplayAllowance(memory);
	}

	/**
	 * Make room for a replayed item that is about to be added, unless this buffer keeps
	 * only the latest items.
	 */
	void allowReplay(byte[] item) {
		if (!this.latest) {
			this.replay.grow(item);
		}
	}

	/**
	 * Return the number of held items that the replay allowance does not cover.
	 */
	private int heldBeyondReplay() {
		return this.held.size() - Math.max(0, this.replay.items() - this.ready.size());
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
		boolean full = heldBeyondReplay() - (this.latest ? 0 : MAX_UNSAVED) >= this.capacity
				&& !(item instanceof StreamEnd);
		if (full && this.latest && this.heldTotal > this.marked) {
			// No save covers the newest held item yet, so drop that one rather than the
			// oldest. Otherwise, with slow saves, every item would be dropped before its
			// save had completed
			this.held.removeLast();
			this.heldTotal--;
			this.dropped++;
		}
		Object next = (full && !this.latest) ? overflow() : item;
		this.ended = next instanceof StreamEnd;
		this.held.add(next);
		this.heldTotal++;
	}

	private void offer(Object item) {
		if (this.sealed) {
			return;
		}
		boolean full = this.ready.size() - this.burst - this.replay.items() >= this.capacity
				&& !(item instanceof StreamEnd);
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
	 * Return a mark for the current end of the held queue. Passing it to {@link #release}
	 * releases the items up to that position.
	 */
	long mark() {
		this.marked = this.heldTotal;
		return this.marked;
	}

	void release(long mark) {
		if (!this.latest) {
			this.burst = Math.max(this.ready.isEmpty() ? 0 : this.burst, heldBeyondReplay() - 1);
		}
		while (!this.held.isEmpty() && this.heldTotal - this.held.size() < mark) {
			offer(this.held.remove());
		}
	}

	/**
	 * End the stream after the items that are ready to send. Adds no second end marker if
	 * the ready queue already has one.
	 * @param safe whether the items that still wait for a save are sent too, instead of
	 * being dropped
	 */
	void terminate(StreamEnd end, boolean safe) {
		if (safe) {
			release(mark());
		}
		this.held.clear();
		offer(end);
	}

	/**
	 * Return whether the stream has ended, so that further items are ignored.
	 */
	boolean hasEnded() {
		return this.ended;
	}

	/**
	 * Return the next ready item or end marker, or {@code null} if none is ready.
	 */
	@Nullable Object peek() {
		return this.ready.peek();
	}

	Object remove() {
		Object next = this.ready.remove();
		this.replay.shrinkTo(this.ready.size() + this.held.size());
		return next;
	}

	/**
	 * Drop all items, and return their memory to the budget.
	 */
	void discard() {
		this.held.clear();
		this.ready.clear();
		this.replay.shrinkTo(0);
	}

	/**
	 * Return the number of dropped items, and reset that count.
	 */
	long takeDropped() {
		long count = this.dropped;
		this.dropped = 0;
		return count;
	}

}
