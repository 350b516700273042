/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub;

import java.util.List;

import org.jspecify.annotations.Nullable;

import org.springframework.util.Assert;

/**
 * A page of what is in the store. It may be short, even empty, although more follows: no
 * request reads all of a large table.
 *
 * @param <T> the type of the items
 * @param items the items
 * @param next the cursor for {@code after} of the same query, or {@code null} if this is
 * the last page
 * @since 0.1.0
 */
public record StoredPage<T>(List<T> items, @Nullable String next) {

	/**
	 * The most items that a query may ask for.
	 */
	public static final int MAX_SIZE = 1000;

	public StoredPage {
		items = List.copyOf(items);
	}

	/**
	 * Check what a query compares with process ids. PostgreSQL refuses this character, so
	 * no id has it.
	 */
	static void checkIds(@Nullable String id, @Nullable String cursor) {
		Assert.isTrue((id + cursor).indexOf(0) < 0, "A process id or a cursor must not contain U+0000");
	}

}
