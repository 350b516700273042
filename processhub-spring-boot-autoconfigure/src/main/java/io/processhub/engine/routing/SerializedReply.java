/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.routing;

import java.util.concurrent.Executor;

import org.jspecify.annotations.Nullable;

import io.processhub.ProcessCallException;

/**
 * A reply from another node that has not been deserialized yet. Deserialization can be
 * slow and would delay later replies on the network thread that receives them, so it is
 * done by the thread that waits for the reply, or else by a worker. Thread-safe.
 */
final class SerializedReply {

	private byte @Nullable [] bytes;

	/**
	 * The thread that received the reply from the network, which must not deserialize it
	 * while passing it to the call's future. Set to {@code null} afterwards, because the
	 * same thread may be the caller that then waits for the reply.
	 */
	private @Nullable Thread receivingThread = Thread.currentThread();

	/**
	 * The exception with which the call fails if the handler threw, or {@code null} if
	 * the handler returned normally. Its cause is still serialized in {@code bytes}.
	 */
	private final @Nullable ProcessCallException failure;

	SerializedReply(byte[] bytes, @Nullable ProcessCallException failure) {
		this.bytes = bytes;
		this.failure = failure;
	}

	@Nullable ProcessCallException failure() {
		return this.failure;
	}

	/**
	 * Record that the reply has been passed to the call's future. From now on
	 * {@link #delegateTo} returns {@code false} on the receiving thread too, because that
	 * thread may be the caller waiting for the reply.
	 */
	void handedOver() {
		this.receivingThread = null;
	}

	/**
	 * Move the deserialization to a worker if the current thread is the one that received
	 * the reply from the network, so that later replies are not delayed.
	 * @param read the task that deserializes the reply
	 * @return whether a worker has accepted the task; {@code false} on any other thread,
	 * after {@link #handedOver()}, or if the hub has stopped
	 */
	boolean delegateTo(Executor workers, Runnable read) {
		if (this.receivingThread != Thread.currentThread()) {
			return false;
		}
		this.receivingThread = null;
		try {
			workers.execute(read);
			return true;
		}
		catch (RuntimeException | Error ex) {
			return false;
		}
	}

	/**
	 * Claim the serialized reply, so that only one thread deserializes it.
	 * @return the bytes, or {@code null} if another thread has claimed them
	 */
	synchronized byte @Nullable [] take() {
		byte[] taken = this.bytes;
		this.bytes = null;
		return taken;
	}

}
