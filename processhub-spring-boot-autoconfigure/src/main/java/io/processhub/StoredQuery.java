/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub;

import org.jspecify.annotations.Nullable;

import org.springframework.util.Assert;

/**
 * Which processes of the store to list.
 *
 * @param type their type, or {@code null} for any
 * @param idPrefix what their ids begin with, or {@code null} for anything
 * @param tag their tag, or {@code null} for any
 * @param asleep whether they sleep, or {@code null} for both
 * @param cursor the {@link StoredPage#next()} of the page before, or {@code null} for the
 * first page
 * @param limit the most items on a page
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
	 * Return a query with another {@link #type()}.
	 * @param type their type, or {@code null} for any
	 * @return the query
	 */
	public StoredQuery withType(@Nullable String type) {
		return new StoredQuery(type, this.idPrefix, this.tag, this.asleep, this.cursor, this.limit);
	}

	/**
	 * Return a query with another {@link #idPrefix()}.
	 * @param idPrefix what their ids begin with, or {@code null} for anything
	 * @return the query
	 */
	public StoredQuery withIdPrefix(@Nullable String idPrefix) {
		return new StoredQuery(this.type, idPrefix, this.tag, this.asleep, this.cursor, this.limit);
	}

	/**
	 * Return a query with another {@link #tag()}.
	 * @param tag their tag, or {@code null} for any
	 * @return the query
	 */
	public StoredQuery withTag(@Nullable String tag) {
		return new StoredQuery(this.type, this.idPrefix, tag, this.asleep, this.cursor, this.limit);
	}

	/**
	 * Return a query with another {@link #asleep()}.
	 * @param asleep whether they sleep, or {@code null} for both
	 * @return the query
	 */
	public StoredQuery withAsleep(@Nullable Boolean asleep) {
		return new StoredQuery(this.type, this.idPrefix, this.tag, asleep, this.cursor, this.limit);
	}

	/**
	 * Return a query with another {@link #cursor()}.
	 * @param cursor the {@link StoredPage#next()} of the page before, or {@code null} for
	 * the first page
	 * @return the query
	 */
	public StoredQuery after(@Nullable String cursor) {
		return new StoredQuery(this.type, this.idPrefix, this.tag, this.asleep, cursor, this.limit);
	}

	/**
	 * Return a query with another {@link #limit()}.
	 * @param limit the most items on a page
	 * @return the query
	 */
	public StoredQuery withLimit(int limit) {
		return new StoredQuery(this.type, this.idPrefix, this.tag, this.asleep, this.cursor, limit);
	}

}
