/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub;

import org.jspecify.annotations.Nullable;

import org.springframework.util.Assert;

/**
 * The filter and page for {@linkplain StoreOperations#messages listing durable messages}.
 *
 * @param status the status of the messages
 * @param processId the id of the receiving process, or {@code null} for any process
 * @param cursor the {@link StoredPage#next()} of the previous page, or {@code null} for
 * the first page
 * @param limit the maximum number of items on the page
 * @since 0.1.0
 */
public record MessageQuery(MessageStatus status, @Nullable String processId, @Nullable String cursor, int limit) {

	public MessageQuery {
		Assert.notNull(status, "'status' must not be null");
		StoredPage.checkIds(processId, cursor);
		Assert.isTrue(limit >= 1 && limit <= StoredPage.MAX_SIZE,
				"'limit' must be between 1 and " + StoredPage.MAX_SIZE);
	}

	/**
	 * Return a query for the first 100 messages with a status.
	 * @param status the status
	 * @return the query
	 */
	public static MessageQuery of(MessageStatus status) {
		return new MessageQuery(status, null, null, 100);
	}

	/**
	 * Return a copy that selects the messages to one process.
	 * @param processId the id of the receiving process, or {@code null} for any process
	 * @return the query
	 */
	public MessageQuery withProcessId(@Nullable String processId) {
		return new MessageQuery(this.status, processId, this.cursor, this.limit);
	}

	/**
	 * Return a copy that selects the page after a cursor.
	 * @param cursor the {@link StoredPage#next()} of the previous page, or {@code null}
	 * for the first page
	 * @return the query
	 */
	public MessageQuery after(@Nullable String cursor) {
		return new MessageQuery(this.status, this.processId, cursor, this.limit);
	}

	/**
	 * Return a copy with the given page size.
	 * @param limit the maximum number of items on the page
	 * @return the query
	 */
	public MessageQuery withLimit(int limit) {
		return new MessageQuery(this.status, this.processId, this.cursor, limit);
	}

}
