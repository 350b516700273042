/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.memory;

import java.util.HashMap;
import java.util.Map;

/**
 * Counts the memory of many short-lived queues, such as the calls in flight to each
 * process, against the {@link MemoryBudget}. This class holds no messages, only the size
 * in bytes of each queue. The entry of a queue is removed when the queue is empty.
 * Thread-safe.
 */
public final class KeyedQueues {

	private final MemoryBudget budget;

	private final Map<String, Long> held = new HashMap<>();

	public KeyedQueues(MemoryBudget budget) {
		this.budget = budget;
	}

	/**
	 * Add the size of a message to a queue if the budget has room for it.
	 * @param key identifies the queue
	 * @param bytes the size of the message
	 * @param call whether the message is a call, rather than a one-way message
	 * @return whether the size was added
	 */
	public synchronized boolean tryAdd(String key, long bytes, boolean call) {
		long before = this.held.getOrDefault(key, 0L);
		boolean admitted = call ? this.budget.admitsCall(before, bytes) : this.budget.admitsMessage(before, bytes);
		if (admitted) {
			change(key, bytes);
		}
		return admitted;
	}

	/**
	 * Change the size of a queue without checking whether the budget has room.
	 * @param key identifies the queue
	 * @param bytes the number of bytes to add, or a negative number to remove bytes
	 */
	public synchronized void change(String key, long bytes) {
		long before = this.held.getOrDefault(key, 0L);
		if (before + bytes != 0) {
			this.held.put(key, before + bytes);
		}
		else {
			this.held.remove(key);
		}
		this.budget.resize(before, before + bytes);
	}

}
