/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.history;

import org.jspecify.annotations.Nullable;

/**
 * An observation that contradicts a guarantee.
 *
 * @param kind the guarantee that is violated
 * @param description the process and the requests that show it
 * @param operation the operation that found an outdated list, if any
 */
record Violation(Kind kind, String description, @Nullable Operation operation) {

	Violation(Kind kind, String description) {
		this(kind, description, null);
	}

	@Override
	public String toString() {
		return this.kind + " " + this.description;
	}

	enum Kind {

		/**
		 * A value that was acknowledged or read is gone.
		 */
		LOST,

		/**
		 * A change was applied more than once.
		 */
		DUPLICATED,

		/**
		 * Values are in another order than the one in which they were acknowledged or
		 * read.
		 */
		REORDERED,

		/**
		 * A reply lacks a value that was acknowledged or read before the request was
		 * sent.
		 */
		STALE,

		/**
		 * A change was applied that was never requested, or that was rolled back.
		 */
		UNEXPECTED,

		/**
		 * The outcome of a request or the result of a workflow contradicts the behavior
		 * of the recipients.
		 */
		WRONG_OUTCOME,

		/**
		 * A JVM ended by itself, or did not end when it was asked to.
		 */
		NODE_FAILED,

		/**
		 * A process or a node does not respond.
		 */
		UNAVAILABLE,

		/**
		 * A reminder has not fired, a durable message has not been delivered, or a
		 * request has no outcome.
		 */
		OVERDUE;

		/**
		 * Return whether this is permitted while the cluster recovers from its faults.
		 */
		boolean isTemporary() {
			return this == UNAVAILABLE || this == OVERDUE;
		}

	}

}
