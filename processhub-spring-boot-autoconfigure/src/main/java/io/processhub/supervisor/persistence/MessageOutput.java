/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor.persistence;

import org.jspecify.annotations.Nullable;

/**
 * The effects of handling one message that others can observe: the messages that the
 * handler has sent, followed by the reply or the acknowledgement.
 */
public interface MessageOutput {

	Source source();

	/**
	 * Return the id under which the call may be retried, or 0 if it will not be.
	 */
	long callId();

	/**
	 * Return the call id below which the caller will not retry any call.
	 */
	long settledBelow();

	/**
	 * Return the return value of the handler.
	 */
	@Nullable Object value();

	/**
	 * Return the serialized return value of the handler, or {@code null} if it has not
	 * been serialized yet.
	 */
	default byte @Nullable [] serializedValue() {
		return null;
	}

	/**
	 * Return the exception that the handler has thrown, or {@code null} if it has
	 * returned normally.
	 */
	@Nullable Throwable error();

	/**
	 * Return the number of messages that the handler has sent and that are still held
	 * back in this output.
	 */
	int sentMessages();

	/**
	 * Return the heap size of the message, its reply and the sent messages.
	 * @return the size in bytes, which is the same for every invocation
	 */
	long size();

	void discardSentMessages();

	/**
	 * Send the held-back messages, and then the reply or the acknowledgement. Does not
	 * throw.
	 */
	void release();

	/**
	 * Report a failure instead of the result. A call fails with the given error, and a
	 * durable message stays in the store to be redelivered. Does not throw.
	 */
	void fail(Throwable error);

	/**
	 * Count a failed attempt for a durable message or a reminder.
	 */
	void countFailedAttempt(Throwable cause);

	/**
	 * The kinds of messages.
	 */
	enum Source {

		/** A call, whose sender waits for the reply. */
		CALL,

		/** A message that is delivered at most once, or the tick of a timer. */
		MESSAGE,

		/** A durable message, which is redelivered unless it is acknowledged. */
		DURABLE_MESSAGE,

		/** A reminder. */
		REMINDER,

		/** A task of a stream, which runs between two messages. */
		STREAM_TASK

	}

}
