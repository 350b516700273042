/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.memory;

import java.util.concurrent.atomic.AtomicLong;

import org.springframework.util.Assert;

/**
 * The memory that all queues of a node share. Each queue counts its own bytes, asks
 * before it grows, and reports every change. Thread-safe. Concurrent requests are not
 * ordered, so the limit can be exceeded by one message for each thread.
 * <p>
 * The first {@link #ALLOWANCE} bytes of a queue are not counted. A small message for an
 * idle process is therefore never refused, and does not touch the shared counter.
 */
public final class MemoryBudget {

	/**
	 * The number of bytes that each queue may hold regardless of the budget.
	 */
	public static final int ALLOWANCE = 2048;

	/**
	 * The approximate size of the objects that surround a queued message.
	 */
	public static final int MESSAGE_OVERHEAD = 256;

	/**
	 * The size from which the temporary copies of a message count.
	 */
	private static final int LARGE = 1 << 20;

	private final long limit;

	private final AtomicLong used = new AtomicLong();

	/**
	 * Create a budget.
	 * @param limit the limit in bytes
	 */
	public MemoryBudget(long limit) {
		Assert.isTrue(limit > 0, "'limit' must be positive");
		this.limit = limit;
	}

	/**
	 * Create a budget of a third of the maximum heap.
	 * @return the budget
	 */
	public static MemoryBudget ofHeap() {
		return new MemoryBudget(Runtime.getRuntime().maxMemory() / 3);
	}

	/**
	 * Return the memory that a message takes while it is serialized or deserialized.
	 * @param bytes the size of the message
	 * @return the size, which for a large message includes its temporary copies
	 */
	public static long withCopies(long bytes) {
		return (bytes > LARGE) ? 3 * bytes : bytes;
	}

	public long limit() {
		return this.limit;
	}

	public long used() {
		return this.used.get();
	}

	/**
	 * Return whether a queue may accept a call. It may hold as much as remains free, so
	 * one slow process takes half of the budget, two take a third each, and so on.
	 * @param held the bytes in the queue
	 * @param bytes the size of the call
	 * @return whether there is room
	 */
	public boolean admitsCall(long held, long bytes) {
		return admits(held, bytes, held);
	}

	/**
	 * Return whether a queue may accept a message without a caller. A refusal loses such
	 * a message, so it may use all of the budget except a reserve for other processes.
	 * @param held the bytes in the queue
	 * @param bytes the size of the message
	 * @return whether there is room
	 */
	public boolean admitsMessage(long held, long bytes) {
		return admits(held, bytes, Math.min(held, this.limit / 16));
	}

	/**
	 * Return whether the queue for another node may accept a message. Many processes
	 * share that queue, so it refuses only large messages, and only if it has a backlog.
	 * @param held the bytes in the queue
	 * @param bytes the size of the message
	 * @return whether there is room
	 */
	public boolean admitsOutgoing(long held, long bytes) {
		return bytes <= ALLOWANCE || held <= LARGE || admits(held, bytes, 0);
	}

	private boolean admits(long held, long bytes, long reserve) {
		if (bytes == 0 || held + bytes <= ALLOWANCE) {
			return true;
		}
		long current = used();
		// A message that exceeds a small budget could otherwise never be sent
		return bytes + reserve <= this.limit - current || (held <= ALLOWANCE && current <= this.limit / 4);
	}

	/**
	 * Record that the size of a queue has changed.
	 * @param before the bytes that the queue held
	 * @param after the bytes that it holds now
	 */
	public void resize(long before, long after) {
		long change = Math.max(after, ALLOWANCE) - Math.max(before, ALLOWANCE);
		if (change != 0) {
			this.used.addAndGet(change);
		}
	}

}
