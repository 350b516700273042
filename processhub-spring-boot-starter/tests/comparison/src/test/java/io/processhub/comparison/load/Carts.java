/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.comparison.load;

/**
 * A contender that stores {@linkplain Cart carts}.
 */
public interface Carts {

	/**
	 * The prefix of the ids of carts whose changes are committed together with
	 * {@link #INSERT_AUDIT}.
	 */
	String AUDITED = "audited-";

	String INSERT_AUDIT = "INSERT INTO audit (cart, change) VALUES (?, ?)";

	/**
	 * Change a cart, and wait for the commit.
	 * @return the number of changes of the cart so far
	 */
	long change(String id, int lines);

	/**
	 * Return a query for the id and the JSON of each cart.
	 */
	String cartsQuery();

}
