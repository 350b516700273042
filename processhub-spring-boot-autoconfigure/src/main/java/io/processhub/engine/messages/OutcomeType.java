/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.messages;

import org.jspecify.annotations.Nullable;

/**
 * The meaning of an outcome, and its effect on the requester. Release {@code 841127b0}
 * cannot parse an unknown {@link WorkflowHeader.Kind}, so several types share a stored
 * kind, and only {@link #of} distinguishes them.
 */
enum OutcomeType {

	/** The handler has returned. */
	REPLY,

	/** The handler has returned a stream, whose items have been discarded. */
	END_OF_STREAM,

	/** The handler has returned a value that cannot be stored. */
	UNSTORABLE_REPLY,

	/** The last attempt has failed. The request may be redriven. */
	FAILED,

	/** The handler has thrown an exception, but its transaction has committed. */
	COMMITTED_EXCEPTION,

	/** The request was deleted or cancelled, or its handler lost. No reply can follow. */
	ABANDONED,

	/** The timeout has elapsed. */
	TIMEOUT,

	/** The recipient has committed a checkpoint, and its reply is overdue. */
	OVERDUE,

	/** Is addressed to the recipient, whose handler has ended if it takes the message. */
	WATCHDOG,

	/** Closes the request without invoking a handler. */
	CLOSE;

	/**
	 * Return the type of a message, or {@code null} if the message is not an outcome.
	 */
	static @Nullable OutcomeType of(MessageDocument document) {
		WorkflowHeader header = document.workflow();
		if (header == null) {
			return null;
		}
		WorkflowHeader.Result result = header.result();
		boolean hasException = result != null && !result.types().isEmpty();
		return header.watchdog() ? WATCHDOG : switch (header.kind()) {
			case TASK, REQUEST -> null;
			case REPLY -> document.errorText().isPresent() ? END_OF_STREAM : REPLY;
			// A failure after lost runs may have an error text but no exception
			case FAILURE -> (hasException || document.errorText().isPresent()) ? FAILED : ABANDONED;
			case EXCEPTION -> hasException ? COMMITTED_EXCEPTION : UNSTORABLE_REPLY;
			case TIMEOUT -> TIMEOUT;
			case MISSING -> OVERDUE;
			case CLOSE -> (result != null) ? UNSTORABLE_REPLY : CLOSE;
		};
	}

	/**
	 * Return whether no further outcome can follow.
	 */
	boolean isLast() {
		return this != TIMEOUT && this != OVERDUE;
	}

	/**
	 * Decide how a process handles an outcome of this type.
	 */
	Action actionFor(Requester requester) {
		return switch (this) {
			case REPLY -> requester.expectsReply() ? Action.ON_REPLY : Action.IGNORE;
			case END_OF_STREAM -> requester.needsReplyValue() ? Action.ON_FAILURE : REPLY.actionFor(requester);
			case UNSTORABLE_REPLY -> requester.expectsReply() ? Action.ON_FAILURE : Action.IGNORE;
			case FAILED -> requester.expectsFailure() ? Action.ON_FAILURE : Action.PASS_ON;
			case ABANDONED -> requester.expectsFailure() ? Action.ON_FAILURE : Action.IGNORE;
			case COMMITTED_EXCEPTION, TIMEOUT, OVERDUE -> Action.ON_FAILURE;
			case WATCHDOG -> Action.PASS_ON;
			case CLOSE -> Action.IGNORE;
		};
	}

	/**
	 * The ways to handle an outcome.
	 */
	enum Action {

		/** Invoke the {@code @OnReply} method. The delivery fails if there is none. */
		ON_REPLY,

		/** Invoke the {@code @OnFailure} method. The delivery fails if there is none. */
		ON_FAILURE,

		/** Close the request without invoking a method. */
		IGNORE,

		/**
		 * Leave the request open, and the message to {@link WorkflowMessages#discard}.
		 */
		PASS_ON

	}

	/**
	 * The handlers of a requester for one request. An outcome is expected if the
	 * requester has a method for it, or had one when it made the request.
	 */
	interface Requester {

		boolean expectsReply();

		boolean expectsFailure();

		/**
		 * Return whether the {@code @OnReply} method takes a value of a specific type.
		 */
		boolean needsReplyValue();

	}

}
