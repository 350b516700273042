/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub;

import java.time.Duration;
import java.time.Instant;

import org.jspecify.annotations.Nullable;

/**
 * An entry in the {@linkplain StoreOperations#journal(JournalQuery) journal} of a
 * process. Entries are immutable.
 *
 * @since 0.1.0
 */
public interface JournalEntry {

	/**
	 * Return the position in the journal. Positions ascend, but have gaps.
	 * @return the position
	 */
	long sequence();

	/**
	 * Return when the handler, attempt or action began.
	 * @return the time
	 */
	Instant time();

	/**
	 * Return how long the handler or attempt ran, excluding its commit.
	 * @return the duration, which is zero for other entries
	 */
	Duration duration();

	/**
	 * Return the kind of this entry.
	 * @return the kind
	 */
	Kind kind();

	/**
	 * Return the name of the method, message class, reminder or action.
	 * @return the name
	 */
	String name();

	/**
	 * Return how the handler, attempt or process ended.
	 * @return the outcome
	 */
	Outcome outcome();

	/**
	 * Return the node that ran the handler, attempt or action.
	 * @return the name of the node
	 */
	String node();

	/**
	 * Return the number of the attempt of a request, durable message or reminder.
	 * @return the number, starting at 1, or 0 for other entries
	 */
	int attempt();

	/**
	 * Return the id of the sending process, {@code node:NAME} for other code, or the
	 * operator.
	 * @return the sender, or {@code null} if there is none or it is unknown
	 */
	@Nullable String sender();

	/**
	 * Return the process or task queue to which a request was sent.
	 * @return the id, or {@code null} if this entry does not belong to a request
	 */
	@Nullable String recipient();

	/**
	 * Return the id that a request of this process shares with its attempts and outcome.
	 * @return the id, or {@code null} if this entry does not belong to a request
	 */
	@Nullable String requestId();

	/**
	 * Return the name under which a request was made or cancelled.
	 * @return the name from its options, or {@code null}
	 */
	@Nullable String requestName();

	/**
	 * Return the id of the trace.
	 * @return the id, or {@code null} without tracing
	 */
	@Nullable String traceId();

	/**
	 * Return the class name of the exception. For a {@link Kind#FAILURE} whose handler
	 * has not failed, return the cause of that failure: a class name, {@code timeout},
	 * {@code cancelled} or {@code unknown}.
	 * @return the type of the error, or {@code null} if there is none
	 */
	@Nullable String errorType();

	/**
	 * Return the message of the exception, if the type has {@code journalContents}.
	 * @return the message, or {@code null}
	 */
	@Nullable String errorMessage();

	/**
	 * Return the arguments, message, reply or result, if the type has
	 * {@code journalContents}.
	 * @return JSON that is truncated after 4,000 characters, or {@code null}
	 */
	@Nullable String content();

	/**
	 * The kinds of entries.
	 */
	enum Kind {

		/**
		 * The process has handled a call.
		 */
		CALL,

		/**
		 * The process has handled a one-way message, durable message, request or timer.
		 */
		MESSAGE,

		/**
		 * The process has handled a reminder.
		 */
		REMINDER,

		/**
		 * The process has received the reply to a request.
		 */
		REPLY,

		/**
		 * The process has received the failure of a request.
		 */
		FAILURE,

		/**
		 * The process has made a request.
		 */
		REQUEST,

		/**
		 * A task or another process has run a request of this process.
		 */
		ATTEMPT,

		/**
		 * The process has cancelled the requests with a name.
		 */
		CANCELLATION,

		/**
		 * The process has set its result.
		 */
		COMPLETION,

		/**
		 * An operator has acted through the Actuator endpoint or the dashboard.
		 */
		OPERATOR,

		/**
		 * A {@code stop} or {@code reset} of the hub's API is about to delete the state.
		 */
		STOP,

		/**
		 * The entry is damaged, or has a kind that this release does not know.
		 */
		OTHER

	}

	/**
	 * The ways in which a handler, an attempt or a process can end.
	 */
	enum Outcome {

		/**
		 * The work has ended normally.
		 */
		SUCCEEDED,

		/**
		 * The work has ended with an exception. A handler has kept its changes.
		 */
		FAILED,

		/**
		 * The changes of the handler since its last commit have been discarded.
		 */
		ROLLED_BACK,

		/**
		 * The handler has committed a checkpoint while it was running.
		 */
		CHECKPOINTED,

		/**
		 * The attempt may have succeeded, or the outcome cannot be read.
		 */
		UNKNOWN

	}

}
