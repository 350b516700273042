/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.memory;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

import org.jspecify.annotations.Nullable;

import org.springframework.util.Assert;

/**
 * The memory limit that all queues of a node share. Each queue tracks its own size, asks
 * the budget before it accepts a message, and reports every size change. This class is
 * thread-safe, but checking and reporting are not atomic, so the limit can be exceeded by
 * one message per thread.
 * <p>
 * The budget covers mailboxes, messages for starting or migrating processes, messages to
 * other nodes, loaded durable messages and tasks, output that waits for a save, the
 * replay buffers of streams, and the snapshots of flushes. A message from another node
 * counts with its serialized size, {@linkplain #withCopies and its copies}. A call to
 * another node counts about twice, because the caller keeps both the arguments and their
 * serialized form. A local call counts with its {@linkplain ObjectSize#estimate estimated
 * size}.
 * <p>
 * The first {@link #ALLOWANCE} bytes of a queue are not counted. A small message for an
 * idle process is therefore never refused, and does not touch the shared counter.
 * <p>
 * Queues that tend to fill up together, such as those of one process type, use a
 * {@linkplain #share share} of the budget.
 * <p>
 * The reserve that a group must leave free is as large as its total backlog, but at most
 * 1/32 of the budget. The replay buffers of all streams form one group.
 * <p>
 * While at most a quarter of the budget is in use, a queue that holds no more than its
 * allowance accepts a message of any size. A single message can therefore be larger than
 * the whole budget.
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

	private final AtomicLong used;

	/**
	 * The bytes that the queues of this share hold, or {@code null} if this is the whole
	 * budget.
	 */
	private final @Nullable AtomicLong usedByShare;

	private final Map<Object, MemoryBudget> shares;

	private final ProcessBudget processes;

	/**
	 * Create the budget of a node whose active processes are not limited.
	 * @param limit the limit in bytes
	 */
	public MemoryBudget(long limit) {
		this(limit, ProcessBudget.unlimited());
	}

	/**
	 * Create a budget.
	 * @param limit the limit for the queues, in bytes
	 * @param processes the separate budget for the active processes of the node
	 */
	public MemoryBudget(long limit, ProcessBudget processes) {
		Assert.isTrue(limit > 0, "'limit' must be positive");
		this.limit = limit;
		this.used = new AtomicLong();
		this.usedByShare = null;
		this.shares = new ConcurrentHashMap<>();
		this.processes = processes;
	}

	private MemoryBudget(MemoryBudget whole) {
		this.limit = whole.limit;
		this.used = whole.used;
		this.usedByShare = new AtomicLong();
		this.shares = whole.shares;
		this.processes = whole.processes;
	}

	/**
	 * Return a view of this budget for a group of queues, which together must leave a
	 * reserve for the other groups.
	 * @param group the key of the group; there must be only a few distinct keys
	 * @return the view, whose limit and usage are those of the whole budget
	 */
	public MemoryBudget share(Object group) {
		return this.shares.computeIfAbsent(group, (key) -> new MemoryBudget(this));
	}

	/**
	 * Return how much of a shared capacity a queue must leave free. The reserve of a
	 * group is smaller than that of a single queue, so that one full queue leaves room
	 * for the rest of its group.
	 * @param held the amount that the queue holds
	 * @param heldByGroup the amount that all queues of its group hold
	 * @param capacity the capacity
	 * @return the reserve, at most a sixteenth of the capacity
	 */
	public static long reserve(long held, long heldByGroup, long capacity) {
		return Math.max(Math.min(held, capacity / 16), Math.min(heldByGroup, capacity / 32));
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

	public ProcessBudget processes() {
		return this.processes;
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
		return admits(held, bytes, Math.max(held, reserve(held)));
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
		return admits(held, bytes, reserve(held));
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

	private long reserve(long held) {
		return reserve(held, (this.usedByShare != null) ? this.usedByShare.get() : 0, this.limit);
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
			if (this.usedByShare != null) {
				this.usedByShare.addAndGet(change);
			}
		}
	}

}
