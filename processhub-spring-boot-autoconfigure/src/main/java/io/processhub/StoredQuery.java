/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub;

import org.jspecify.annotations.Nullable;

import org.springframework.util.Assert;

/**
 * The filter and page for {@linkplain StoreOperations#stored listing stored processes}.
 *
 * @param type the process type, or {@code null} for any type
 * @param idPrefix the prefix of the ids, or {@code null} for any id
 * @param tag the tag, or {@code null} for any tag
 * @param asleep {@code true} for passivated processes, {@code false} for active ones, or
 * {@code null} for both
 * @param cursor the {@link StoredPage#next()} of the previous page, or {@code null} for
 * the first page
 * @param limit the maximum number of items on the page
 * @since 0.1.0
 */
public record StoredQuery(@Nullable String type, @Nullable String idPrefix, @Nullable String tag,
		@Nullable Boolean asleep, @Nullable String cursor, int limit) {

	public StoredQuery {
		StoredPage.checkIds(idPrefix, cursor);
		Assert.isTrue(limit >= 1 && limit <= StoredPage.MAX_SIZE,
				"'limit' must be between 1 and " + StoredPage.MAX_SIZE);
	}

	/**
	 * Return a query for the first 100 processes.
	 * @return the query
	 */
	public static StoredQuery all() {
		return new StoredQuery(null, null, null, null, null, 100);
	}

	/**
	 * Return a copy that filters by process type.
	 * @param type the process type, or {@code null} for any type
	 * @return the query
	 */
	public StoredQuery withType(@Nullable String type) {
		return new StoredQuery(type, this.idPrefix, this.tag, this.asleep, this.cursor, this.limit);
	}

	/**
	 * Return a copy that filters by id prefix.
	 * @param idPrefix the prefix of the ids, or {@code null} for any id
	 * @return the query
	 */
	public StoredQuery withIdPrefix(@Nullable String idPrefix) {
		return new StoredQuery(this.type, idPrefix, this.tag, this.asleep, this.cursor, this.limit);
	}

	/**
	 * Return a copy that filters by tag.
	 * @param tag the tag, or {@code null} for any tag
	 * @return the query
	 */
	public StoredQuery withTag(@Nullable String tag) {
		return new StoredQuery(this.type, this.idPrefix, tag, this.asleep, this.cursor, this.limit);
	}

	/**
	 * Return a copy that selects passivated or active processes.
	 * @param asleep {@code true} for passivated processes, {@code false} for active ones,
	 * or {@code null} for both
	 * @return the query
	 */
	public StoredQuery withAsleep(@Nullable Boolean asleep) {
		return new StoredQuery(this.type, this.idPrefix, this.tag, asleep, this.cursor, this.limit);
	}

	/**
	 * Return a copy that selects the page after a cursor.
	 * @param cursor the {@link StoredPage#next()} of the previous page, or {@code null}
	 * for the first page
	 * @return the query
	 */
	public StoredQuery after(@Nullable String cursor) {
		return new StoredQuery(this.type, this.idPrefix, this.tag, this.asleep, cursor, this.limit);
	}

	/**
	 * Return a copy with the given page size.
	 * @param limit the maximum number of items on the page
	 * @return the query
	 */
	public StoredQuery withLimit(int limit) {
		return new StoredQuery(this.type, this.idPrefix, this.tag, this.asleep, this.cursor, limit);
	}

}
