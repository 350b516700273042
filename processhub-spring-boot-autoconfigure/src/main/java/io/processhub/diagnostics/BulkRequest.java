/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.diagnostics;

import org.jspecify.annotations.Nullable;

import org.springframework.util.Assert;
import org.springframework.util.StringUtils;

import io.processhub.MessageInfo;
import io.processhub.MessageStatus;

/**
 * A request to redrive or drop many failed messages.
 *
 * @param action the change to make
 * @param status {@code FAILED} for dead letters, or {@code DELAYED} for messages that
 * wait for a retry
 * @param filter selects the messages
 * @param confirmed the messages that the operator has seen, or {@code null} to select all
 * that match the filter
 * @param rate the maximum number of messages per second
 * @param operator the origin of the request, for journals
 */
public record BulkRequest(Action action, MessageStatus status, DeadLetterFilter filter,
		@Nullable SelectionDigest confirmed, int rate, String operator) {

	private static final int DEFAULT_RATE = 1000;

	public BulkRequest {
		Assert.isTrue(confirmed != null || action != Action.DROP,
				"A drop cannot be undone. Read 'dead-letters' with the same filter, and send its value of 'confirm'");
		Assert.isTrue(confirmed != null || !filter.equals(DeadLetterFilter.ALL),
				"Set a filter. To repeat all dead letters, read 'dead-letters', and send its value of 'confirm'");
	}

	/**
	 * Create a request for dead letters from the parameters of an HTTP request.
	 */
	public static BulkRequest parse(Action action, DeadLetterFilter filter, @Nullable String confirm,
			@Nullable String rate) {
		Assert.isTrue(rate == null || rate.matches("[1-9]\\d{0,8}"),
				"'rate' must be a positive whole number of messages per second");
		return new BulkRequest(action, MessageStatus.FAILED, filter,
				(confirm != null) ? SelectionDigest.parse(confirm) : null,
				(rate != null) ? Integer.parseInt(rate) : DEFAULT_RATE, "");
	}

	/**
	 * Create a request that redrives a group of the {@link Backlog}, without a rate
	 * limit.
	 */
	public static BulkRequest forGroup(@Nullable String status, @Nullable String message, @Nullable String exception) {
		boolean retrying = StatusWords.isRetrying(status);
		Assert.isTrue(StringUtils.hasLength(message) && exception != null && (retrying || StatusWords.isDead(status)),
				"Set the 'status' ('dead' or 'retrying'), the 'message' and the 'exception' of a group");
		return new BulkRequest(Action.REPEAT, retrying ? MessageStatus.DELAYED : MessageStatus.FAILED,
				new DeadLetterFilter(null, message, exception, null, null, null), null, Integer.MAX_VALUE, "");
	}

	public BulkRequest by(String operator) {
		return new BulkRequest(this.action, this.status, this.filter, this.confirmed, this.rate, operator);
	}

	public boolean matches(MessageInfo message) {
		return (this.confirmed == null || message.id() <= this.confirmed.lastId())
				&& (this.status == MessageStatus.FAILED || message.attempts() > 0) && this.filter.matches(message);
	}

	/**
	 * The changes that can be made in bulk. The names are stored.
	 */
	public enum Action {

		/** Deliver the messages again. */
		REPEAT,

		/** Delete the messages. */
		DROP

	}

}
