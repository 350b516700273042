/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.memory;

import java.util.concurrent.atomic.AtomicLong;

import org.springframework.util.Assert;

/**
 * The memory limit that all queues of a node share. Each queue tracks its own size, asks
 * the budget before it accepts a message, and reports every size change. This class is
 * thread-safe, but checking and reporting are not atomic, so the limit can be exceeded by
 * one message per thread.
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
	 * The approximate size in bytes of the internal objects that wrap a queued message.
	 */
	public static final int MESSAGE_OVERHEAD = 256;

	/**
	 * The size in bytes above which a message or the backlog of a queue counts as large.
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
	 * Return whether a queue may accept a call. A queue may hold at most as many bytes as
	 * remain free in the budget, so one slow process can take half of the budget, two can
	 * take a third each, and so on.
	 * @param held the bytes in the queue
	 * @param bytes the size of the call
	 * @return whether there is room
	 */
	public boolean admitsCall(long held, long bytes) {
		return admits(held, bytes, held);
	}

	/**
	 * Return whether a queue may accept a one-way message. A rejected one-way message is
	 * lost, so the queue may use the whole budget except for a reserve of up to one
	 * sixteenth, which is left for other processes.
	 * @param held the bytes in the queue
	 * @param bytes the size of the message
	 * @return whether there is room
	 */
	public boolean admitsMessage(long held, long bytes) {
		return admits(held, bytes, Math.min(held, this.limit / 16));
	}

	/**
	 * Return whether the outgoing queue to another node may accept a message. Many
	 * processes share that queue, so it always accepts a message of up to
	 * {@link #ALLOWANCE} bytes, and any message while it holds no more than 1 MiB. Beyond
	 * that, the budget must have room for the message.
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
		// Also admit a message of any size if the queue is almost empty and at most a
		// quarter of the budget is used. Otherwise a message that is larger than the
		// budget could never be sent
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
