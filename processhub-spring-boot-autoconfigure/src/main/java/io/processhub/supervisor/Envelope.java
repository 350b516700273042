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
 * A message for a process, together with its metadata and the means to reply.
 */
public interface Envelope {

	/**
	 * Return the message, deserializing it if necessary. Called on the thread that
	 * handles the message.
	 */
	Object message();

	/**
	 * Return whether the sender expects a reply.
	 */
	boolean isCall();

	/**
	 * Return the heap size that the message occupies while it waits in a mailbox. The
	 * first invocation may inspect the message, and must not be made under a lock.
	 * @return the size in bytes, which is the same for every invocation, or 0 if the
	 * memory budget does not apply
	 */
	default int size() {
		return 0;
	}

	/**
	 * Return the timeout of the call, measured from its arrival on this node.
	 * @return the timeout in nanoseconds, or 0 if the message never expires
	 */
	default long timeout() {
		return 0;
	}

	/**
	 * Return the value of the monotonic clock at which the {@link #timeout()} expires.
	 */
	default long deadline() {
		return 0;
	}

	/**
	 * Return whether the deadline has passed, so that the caller has stopped waiting.
	 * @param now the current value of the monotonic clock
	 */
	default boolean isExpired(long now) {
		return timeout() != 0 && now - deadline() > 0;
	}

	/**
	 * Return bit flags for the process types whose handlers wait for the reply, directly
	 * or indirectly. A {@link Bulkhead} uses them to avoid deadlocks.
	 * @return the flags, which are 0 unless a handler has made the call
	 * @see CallOrigin
	 */
	default int callers() {
		return 0;
	}

	/**
	 * Return whether the message must be dropped, because the call has been withdrawn or
	 * has been sent to another instance instead.
	 */
	default boolean shouldDrop() {
		return false;
	}

	/**
	 * Return the deduplication id of a call that may be retried on another instance.
	 * Every invocation returns the same id.
	 * @return the id, or 0 if the call is never retried
	 */
	default long callId() {
		return 0;
	}

	/**
	 * Return the call id below which the same caller will not retry any call, because it
	 * has received the replies to those calls or no longer waits for them.
	 * @return the id, or {@code Long.MIN_VALUE} if unknown
	 */
	default long settledBelow() {
		return Long.MIN_VALUE;
	}

	/**
	 * Return whether this is a retry of a message that a previous instance may have
	 * handled.
	 */
	default boolean isRetried() {
		return false;
	}

	/**
	 * Mark the message as retried, because it was handled but the resulting state may not
	 * have been persisted.
	 */
	default void markRetried() {
	}

	/**
	 * Return the trace context that was propagated from the sender.
	 * @return the trace headers, empty if there is no trace
	 */
	default Map<String, String> trace() {
		return Map.of();
	}

	/**
	 * Return the values that are propagated from the sender's thread, deserializing them
	 * if necessary. Called on the thread that handles the message.
	 * @return the values by name
	 */
	default Map<String, Object> context() {
		return Map.of();
	}

	/**
	 * Return a future that completes when the call is cancelled or times out. For a
	 * one-way message, it never completes.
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
	 * Send the reply to a call. Never called for a one-way message. At most one of this
	 * method and {@link #fail} is called, and only once.
	 * @param value the return value of the handler
	 */
	void reply(@Nullable Object value);

	/**
	 * Report that the message was not handled, or that its handler has failed. A one-way
	 * message has no caller to notify.
	 * @param error a {@link io.processhub.ProcessHubException}, or the exception from the
	 * handler
	 */
	void fail(Throwable error);

	/**
	 * Report that the process has ended before it could handle the message.
	 */
	default void unhandled(ProcessNotFoundException error) {
		fail(error);
	}

}
