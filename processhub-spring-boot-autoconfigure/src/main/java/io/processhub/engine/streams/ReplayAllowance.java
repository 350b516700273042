/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.streams;

import io.processhub.memory.MemoryBudget;

/**
 * The additional buffer space for a replay, which consists of the items that a source
 * emits while the hub subscribes to it. The subscriber has had no chance to consume these
 * items, so they count against the memory budget instead of the buffer size. The
 * allowance shrinks as the subscriber catches up. Not thread-safe.
 * <p>
 * Backpressure on the source is no alternative: a source that concatenates its history
 * and its live items would miss the items that are published during the replay.
 */
final class ReplayAllowance {

	/**
	 * The approximate size of an array header and a queue entry, in bytes.
	 */
	private static final int ITEM_OVERHEAD = 32;

	private final MemoryBudget memory;

	private int items;

	private long bytes;

	ReplayAllowance(MemoryBudget memory) {
		this.memory = memory;
	}

	int items() {
		return this.items;
	}

	/**
	 * Add space for an item, unless the memory budget is exhausted.
	 */
	void grow(byte[] item) {
		long size = (long) item.length + ITEM_OVERHEAD;
		if (this.memory.admitsCall(this.bytes, size)) {
			resize(this.items + 1, this.bytes + size);
		}
	}

	/**
	 * Release the reserved capacity that exceeds the given number of items.
	 */
	void shrinkTo(int backlog) {
		if (backlog < this.items) {
			resize(backlog, Math.round((double) this.bytes * backlog / this.items));
		}
	}

	private void resize(int items, long bytes) {
		this.memory.resize(this.bytes, bytes);
		this.items = items;
		this.bytes = bytes;
	}

}
