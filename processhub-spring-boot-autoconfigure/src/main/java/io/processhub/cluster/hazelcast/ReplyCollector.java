/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.hazelcast;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Collects replies while the messages of an incoming {@code BatchTask} are passed to
 * their handler. Replies that are ready immediately are returned as the result of that
 * task, which takes half as long as sending them in a task of their own.
 */
final class ReplyCollector implements Runnable {

	/**
	 * The maximum time to wait for replies. It is short because the sender's next batch
	 * waits for the result of this one.
	 */
	private static final long REPLY_TIMEOUT_NANOS = TimeUnit.MICROSECONDS.toNanos(500);

	private static final int MAX_REPLY_BYTES = 1 << 20;

	private final String sender;

	private final Thread thread = Thread.currentThread();

	private final List<byte[]> replies = new ArrayList<>(1);

	private int replyBytes;

	private volatile int expected;

	private boolean ended;

	ReplyCollector(String sender) {
		this.sender = sender;
	}

	/**
	 * Record that a reply to one of the messages is about to be sent.
	 */
	@Override
	public synchronized void run() {
		this.expected++;
	}

	/**
	 * Add a reply to the result of the batch. The reply is not added if it is for another
	 * member, comes too late, or the result has reached its size limit.
	 * @param member the member that the reply is for
	 * @return whether the reply was added
	 */
	boolean offer(String member, byte[] reply) {
		boolean last;
		synchronized (this) {
			if (this.ended || !this.sender.equals(member) || this.replyBytes > MAX_REPLY_BYTES) {
				return false;
			}
			this.replies.add(reply);
			this.replyBytes += reply.length;
			last = this.expected == 1;
			this.expected = Math.max(0, this.expected - 1);
		}
		if (last && Thread.currentThread() != this.thread) {
			LockSupport.unpark(this.thread);
		}
		return true;
	}

	/**
	 * Spin while waiting for the reply to a single message, which avoids parking and
	 * unparking this thread.
	 * @param maxSpins the maximum number of spins
	 * @return whether the reply has arrived
	 */
	boolean spin(int maxSpins) {
		for (int i = 0; i < maxSpins && this.expected > 0; i++) {
			Thread.onSpinWait();
		}
		return this.expected == 0;
	}

	boolean isOneExpected() {
		return this.expected == 1;
	}

	/**
	 * Wait briefly for the expected replies, and stop accepting further ones.
	 * @return the collected replies
	 */
	List<byte[]> awaitReplies() {
		long began = System.nanoTime();
		long left = REPLY_TIMEOUT_NANOS;
		while (this.expected > 0 && left > 0 && !this.thread.isInterrupted()) {
			LockSupport.parkNanos(this, left);
			left = REPLY_TIMEOUT_NANOS - (System.nanoTime() - began);
		}
		synchronized (this) {
			this.ended = true;
			return this.replies;
		}
	}

}
