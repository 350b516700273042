/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.messages;

import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;

import org.jspecify.annotations.Nullable;

import org.springframework.util.ClassUtils;

import io.processhub.process.RequestFailure;

/**
 * The part of the persistence format that makes a durable message a task, a request, or
 * the outcome of a request. An outcome repeats the header and the payload of its request.
 *
 * @param kind the kind of the message
 * @param id the random id of the request or task
 * @param type the class name of the request or task
 * @param recipient the id of the process or queue that handles the request
 * @param requester the id of the process that receives the outcome, or {@code null} for a
 * submitted task
 * @param expected the outcomes that the requester had handlers for, or a timeout, when it
 * made the request. Such an outcome is retried on a node that lacks the handler
 * @param result the reply or the failure, or {@code null} if this message is not an
 * outcome or the reply is {@code null}
 */
record WorkflowHeader(Kind kind, String id, String type, String recipient, @Nullable String requester,
		Expected expected, @Nullable Result result) {

	private static final String WATCHDOG_PREFIX = "watchdog:";

	WorkflowHeader toOutcome(Kind kind, @Nullable Result result) {
		return new WorkflowHeader(kind, requestId(), this.type, this.recipient, this.requester, this.expected, result);
	}

	/**
	 * Return a <em>watchdog</em>: a failure that is addressed to the recipient, which can
	 * take it from its queue only when the handler has ended or its instance is gone.
	 */
	WorkflowHeader toWatchdog(Result result) {
		return new WorkflowHeader(Kind.FAILURE, WATCHDOG_PREFIX + requestId(), this.type, this.recipient,
				this.requester, this.expected, result);
	}

	String requestId() {
		return watchdog() ? this.id.substring(WATCHDOG_PREFIX.length()) : this.id;
	}

	boolean watchdog() {
		return this.id.startsWith(WATCHDOG_PREFIX);
	}

	/**
	 * Return a failure that counts as expected, so that a requester without a handler
	 * does not ignore it.
	 */
	WorkflowHeader toExpectedFailure(@Nullable Result result) {
		return new WorkflowHeader(Kind.FAILURE, requestId(), this.type, this.recipient, this.requester,
				new Expected(this.expected.reply(), true, this.expected.timeout()), result);
	}

	boolean outcome() {
		return this.kind != Kind.TASK && this.kind != Kind.REQUEST;
	}

	String destination() {
		return (outcome() && !watchdog()) ? Objects.requireNonNull(this.requester) : this.recipient;
	}

	String displayName() {
		String suffix = watchdog() ? "watchdog" : this.kind.name().toLowerCase(Locale.ROOT);
		return ClassUtils.getShortName(this.type) + (outcome() ? " (" + suffix + ")" : "");
	}

	/**
	 * Describe the message for a log line, with the ids that lead to its requester.
	 */
	String describe() {
		return displayName()
				+ ((this.requester != null) ? ", request %s of '%s'".formatted(requestId(), this.requester) : "");
	}

	/**
	 * The kinds of messages. The names are stored.
	 *
	 * @see OutcomeType
	 */
	enum Kind {

		/** A submitted task, which has no outcome. */
		TASK,

		/** A request to a process or a task. */
		REQUEST,

		/** The handler has returned. */
		REPLY,

		/** The last attempt has failed, or no reply can follow for another reason. */
		FAILURE,

		/**
		 * The handler has thrown an exception, but its transaction has committed, or its
		 * reply cannot be stored. The request must not run again.
		 */
		EXCEPTION,

		/** The timeout has elapsed. */
		TIMEOUT,

		/** The recipient has committed a checkpoint, but no reply has followed. */
		MISSING,

		/**
		 * Closes the request without invoking a handler, unless it stands for an
		 * unstorable reply and the requester has since gained an {@code @OnReply} method.
		 */
		CLOSE

	}

	record Expected(boolean reply, boolean failure, boolean timeout) {

		static final Expected NOTHING = new Expected(false, false, false);

	}

	/**
	 * A reply or a failure.
	 *
	 * @param types the class name of the reply, or the class names of the exception;
	 * empty if the outcome is unknown
	 * @param text the reply as JSON, or the description of the failure
	 * @param attempts the number of failed attempts
	 */
	record Result(List<String> types, String text, int attempts) {

		/**
		 * The exceptions of the hub after which the work may have succeeded.
		 */
		private static final Set<String> UNKNOWN_OUTCOMES = Set.of(UnrecordedResultException.class.getName(),
				LostRunsException.class.getName());

		static Result unknown(String reason) {
			return new Result(List.of(), reason, 0);
		}

		RequestFailure toFailure() {
			if (this.types.isEmpty() || UNKNOWN_OUTCOMES.contains(this.types.get(0))) {
				return RequestFailure.outcomeUnknown(this.text);
			}
			RequestFailure failure = RequestFailure.of(this.types, this.text, this.attempts);
			return failure.isCausedBy(AttemptTimeoutException.class) ? failure.withUnknownOutcome() : failure;
		}
	}
}
