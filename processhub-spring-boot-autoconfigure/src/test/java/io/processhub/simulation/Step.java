/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.simulation;

import java.time.Duration;

import io.processhub.process.RequestOptions;

/**
 * A request of a {@link Requester}.
 *
 * @param number unique, even if the handler that makes the request runs again
 * @param requester the id of the requester
 * @param recipient the id of a {@link Responder}, or the key of a task
 * @param behavior how the recipient responds
 * @param madeAt the simulated time of the request, in milliseconds
 * @param timeout the timeout in milliseconds, or 0 for none
 */
record Step(int number, String requester, String recipient, Behavior behavior, long madeAt, int timeout) {

	static final int MAX_ATTEMPTS = 3;

	/**
	 * Return the options of this step in a {@link CancellationsPlan}.
	 */
	RequestOptions options() {
		RequestOptions options = RequestOptions.named("step-" + this.number % 3);
		if (this.timeout == 0) {
			return options;
		}
		return ((this.timeout % 2 == 0) ? options.cancelOnTimeout() : options).timeout(Duration.ofMillis(this.timeout));
	}

	boolean targetsTask() {
		return !this.recipient.startsWith(Responder.TYPE);
	}

	enum Behavior {

		/** Replies at the first attempt. */
		REPLY,

		/**
		 * Replies after the timeout of the request, and outlasts the shutdown timeout of
		 * a queue.
		 */
		REPLY_LATE,

		/** Replies at the last attempt. */
		RECOVER,

		/** Throws an exception that is not retried. */
		DECLINE,

		/** Fails in all attempts. */
		EXHAUST,

		/**
		 * Replies or declines at random, so that two nodes can disagree about the
		 * outcome.
		 */
		ERRATIC

	}

	/**
	 * The exception that is not retried.
	 */
	static final class DeclinedException extends RuntimeException {

		private static final long serialVersionUID = 1L;

	}

}
