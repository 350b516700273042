/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor;

import java.util.Map;
import java.util.concurrent.CompletableFuture;

import org.jspecify.annotations.Nullable;

import io.processhub.ProcessNotFoundException;

/**
 * A message on its way to a process, with what is to become of the answer.
 *
 * @since 0.1.0
 */
public interface Envelope {

	/**
	 * Return the message, deserialized if need be. Called on the thread that handles it.
	 */
	Object message();

	/**
	 * Return whether an answer is awaited.
	 * @return whether it is a call
	 */
	boolean isCall();

	/**
	 * Return the heap that the message takes while it waits. The first call may read the
	 * message, and must not be made under a lock.
	 * @return a constant number of bytes, which is 0 if the memory budget does not apply
	 */
	default int size() {
		return 0;
	}

	/**
	 * Return how long the caller waits for the reply, since the call came to this node.
	 * @return the time in nanoseconds, which is 0 if the message never expires
	 */
	default long timeout() {
		return 0;
	}

	/**
	 * Return when the {@link #timeout()} ends.
	 * @return the reading of the monotonic clock
	 */
	default long deadline() {
		return 0;
	}

	/**
	 * Return whether the caller has stopped waiting for the reply.
	 * @param now the reading of the monotonic clock
	 * @return whether the deadline has passed
	 */
	default boolean isExpired(long now) {
		return timeout() != 0 && now - deadline() > 0;
	}

	/**
	 * Return the flags of the handlers that wait for the reply, directly or indirectly.
	 * @return the flags, which are 0 unless a handler has made the call
	 * @see CallOrigin
	 */
	default int callers() {
		return 0;
	}

	/**
	 * Return whether the message is not to be handled any more, because another instance
	 * has been asked instead.
	 * @return whether it is to be dropped
	 */
	default boolean isVoid() {
		return false;
	}

	/**
	 * Return the id of a call that may be repeated if this node is lost.
	 * @return the id, or 0 if it will not be repeated
	 */
	default long callId() {
		return 0;
	}

	/**
	 * Return below which id no call of the same caller will be repeated any more: it has
	 * an answer, or nobody waits for one.
	 * @return the id, or {@code Long.MIN_VALUE} if that is not known
	 */
	default long settledBelow() {
		return Long.MIN_VALUE;
	}

	/**
	 * Return whether an instance that was lost may have handled the message.
	 * @return whether it is sent again
	 */
	default boolean isRepeated() {
		return false;
	}

	/**
	 * Note that the message was handled, but that this may not count.
	 */
	default void repeat() {
	}

	/**
	 * Return what came with the message from its sender, for the trace to go on where it
	 * is handled.
	 * @return the string pairs, empty if there is no trace
	 */
	default Map<String, String> trace() {
		return Map.of();
	}

	/**
	 * Return the values of the sender's thread that go with the message, deserialized if
	 * need be. Called on the thread that handles it.
	 * @return the values by name
	 */
	default Map<String, Object> context() {
		return Map.of();
	}

	/**
	 * Return what completes when the caller has cancelled the call, or its time is over.
	 * @return the future, which never completes for a message that is no call
	 */
	default CompletableFuture<Void> cancellation() {
		return new CompletableFuture<>();
	}

	/**
	 * Serialize the reply to a call now, to be sent later. Called before the process
	 * handles another message, which could change the objects that the reply refers to.
	 * @param value the return value of the handler
	 * @param error the exception of the handler, or {@code null} if it has returned
	 * @return the reply to send instead of calling {@link #reply} or {@link #fail}, or
	 * {@code null} if the caller gets the objects themselves
	 */
	default @Nullable PreparedReply prepareReply(@Nullable Object value, @Nullable Throwable error) {
		return null;
	}

	/**
	 * Give the answer; not called unless it is a call. Called once at most, with
	 * {@link #fail} as the other possibility.
	 * @param answer the answer of the handler
	 */
	void reply(@Nullable Object answer);

	/**
	 * Say that the message was not handled, or not to its end. For a message that is no
	 * call there is nobody to tell.
	 * @param error what went wrong, a {@link io.processhub.ProcessHubException} or what
	 * the handler threw
	 */
	void fail(Throwable error);

	/**
	 * Say that the process has ended before it could handle the message.
	 * @param error says so
	 */
	default void unhandled(ProcessNotFoundException error) {
		fail(error);
	}

}
