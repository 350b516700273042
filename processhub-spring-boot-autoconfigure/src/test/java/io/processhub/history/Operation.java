/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.history;

import java.time.Instant;

import org.jspecify.annotations.Nullable;

import org.springframework.util.Assert;

/**
 * A request to a node and its outcome. A request that has failed may take effect all the
 * same, at any later time.
 *
 * @param description the time, node, request and reply, as in the history file
 * @param sent the {@link System#nanoTime()} before the request was sent
 * @param completed the {@link System#nanoTime()} after the outcome was known
 * @param reply the reply, or {@code null} if the request failed or timed out
 * @param fate what the promotion of an asynchronous standby does to the changes of the
 * request
 */
record Operation(String description, long sent, long completed, @Nullable String reply, Fate fate) {

	Operation(String description, long sent, long completed, @Nullable String reply) {
		this(description, sent, completed, reply, Fate.KEPT);
	}

	Instant sentAt() {
		return Instant.now().minusNanos(System.nanoTime() - this.sent);
	}

	boolean isAcknowledged() {
		return this.reply != null;
	}

	/**
	 * Return whether the request was acknowledged, and the database cannot have lost its
	 * changes.
	 */
	boolean isDurable() {
		return isAcknowledged() && this.fate == Fate.KEPT;
	}

	/**
	 * Return a word of the reply as a number.
	 */
	long number(int index) {
		return Long.parseLong(text().split(" ")[index]);
	}

	String text() {
		Assert.state(this.reply != null, this.description);
		return this.reply;
	}

	@Override
	public String toString() {
		return "[" + this.description + "]";
	}

	enum Fate {

		/**
		 * The database keeps what it has committed.
		 */
		KEPT,

		/**
		 * The request was in flight while the standby was being held back or promoted.
		 */
		UNCERTAIN,

		/**
		 * The request began and ended while the standby received nothing.
		 */
		LOST

	}

}
