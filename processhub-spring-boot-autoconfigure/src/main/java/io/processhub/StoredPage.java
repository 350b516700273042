/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub;

import java.util.List;

import org.jspecify.annotations.Nullable;

import org.springframework.util.Assert;

/**
 * A page of results from the store. Because a single request scans only part of a large
 * table, a page can be short or even empty although more items follow. Continue until
 * {@link #next()} is {@code null}.
 *
 * @param <T> the type of the items
 * @param items the items
 * @param next the cursor to pass to the {@code after} method of the same query, or
 * {@code null} if this is the last page
 * @since 0.1.0
 */
public record StoredPage<T>(List<T> items, @Nullable String next) {

	/**
	 * The maximum page size that a query may request.
	 */
	public static final int MAX_SIZE = 1000;

	public StoredPage {
		items = List.copyOf(items);
	}

	/**
	 * Reject U+0000 in the values that a query compares with process ids. PostgreSQL does
	 * not accept this character, so no id contains it.
	 */
	static void checkIds(@Nullable String id, @Nullable String cursor) {
		Assert.isTrue((id + cursor).indexOf(0) < 0, "A process id or a cursor must not contain U+0000");
	}

}
