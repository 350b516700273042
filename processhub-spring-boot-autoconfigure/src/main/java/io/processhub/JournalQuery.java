/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub;

import org.jspecify.annotations.Nullable;

import org.springframework.util.Assert;

/**
 * Selects a page of the {@linkplain StoreOperations#journal(JournalQuery) journal} of a
 * process. Instances are immutable.
 *
 * @since 0.1.0
 */
public final class JournalQuery {

	private final String processId;

	private final boolean oldestFirst;

	private final @Nullable String cursor;

	private final int limit;

	private JournalQuery(String processId, boolean oldestFirst, @Nullable String cursor, int limit) {
		Assert.notNull(processId, "'processId' must not be null");
		StoredPage.checkIds(processId, null);
		Assert.isTrue(cursor == null || cursor.matches("\\d{1,18}"), "'cursor' must be the 'next' of a journal page");
		Assert.isTrue(limit >= 1 && limit <= StoredPage.MAX_SIZE,
				"'limit' must be between 1 and " + StoredPage.MAX_SIZE);
		this.processId = processId;
		this.oldestFirst = oldestFirst;
		this.cursor = cursor;
		this.limit = limit;
	}

	/**
	 * Return a query for the 100 newest entries of a process, newest first.
	 * @param processId the id of the process
	 * @return the query
	 */
	public static JournalQuery of(String processId) {
		return new JournalQuery(processId, false, null, 100);
	}

	/**
	 * Return a copy that begins with the oldest entry.
	 * @return the query
	 */
	public JournalQuery oldestFirst() {
		return new JournalQuery(this.processId, true, this.cursor, this.limit);
	}

	/**
	 * Return a copy that selects the page after a cursor.
	 * @param cursor the {@link StoredPage#next()} of the previous page, or {@code null}
	 * for the first page
	 * @return the query
	 */
	public JournalQuery after(@Nullable String cursor) {
		return new JournalQuery(this.processId, this.oldestFirst, cursor, this.limit);
	}

	/**
	 * Return a copy with the given page size.
	 * @param limit the maximum number of entries on the page
	 * @return the query
	 */
	public JournalQuery withLimit(int limit) {
		return new JournalQuery(this.processId, this.oldestFirst, this.cursor, limit);
	}

	/**
	 * Return the id of the process.
	 * @return the id
	 */
	public String processId() {
		return this.processId;
	}

	/**
	 * Return whether the oldest entry comes first.
	 * @return whether the order is chronological
	 */
	public boolean isOldestFirst() {
		return this.oldestFirst;
	}

	/**
	 * Return the position after which the page begins.
	 * @return the cursor, or {@code null} for the first page
	 */
	public @Nullable String cursor() {
		return this.cursor;
	}

	/**
	 * Return the page size.
	 * @return the maximum number of entries
	 */
	public int limit() {
		return this.limit;
	}

}
