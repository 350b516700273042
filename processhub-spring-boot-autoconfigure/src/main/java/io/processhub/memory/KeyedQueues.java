/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.memory;

import java.util.HashMap;
import java.util.Map;

/**
 * Counts the bytes of queues that exist only while they hold messages, such as the calls
 * in flight to each process. Thread-safe.
 */
public final class KeyedQueues {

	private final MemoryBudget budget;

	private final Map<String, Long> held = new HashMap<>();

	public KeyedQueues(MemoryBudget budget) {
		this.budget = budget;
	}

	/**
	 * Add a message to a queue if the budget admits it.
	 * @param key identifies the queue
	 * @param bytes the size of the message
	 * @param call whether the message has a caller
	 * @return whether the message was added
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
	 * Change the size of a queue regardless of the budget.
	 * @param key identifies the queue
	 * @param bytes the number of bytes that are added, or removed if it is negative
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
