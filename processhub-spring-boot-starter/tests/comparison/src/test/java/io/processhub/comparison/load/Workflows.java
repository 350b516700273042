/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.comparison.load;

/**
 * A contender that runs workflows.
 */
public interface Workflows {

	/**
	 * Apply {@link #step} three times, and return the result once it has been committed.
	 */
	long run(String id, long input);

	/**
	 * Do the same as {@link #run}, with a timeout for each step.
	 */
	default long runWithTimeouts(String id, long input) {
		throw new UnsupportedOperationException("The steps of this contender have no timeouts");
	}

	/**
	 * Return a query for the sum of the stored results.
	 */
	String resultsQuery();

	static long step(long value) {
		return 2 * value + 1;
	}

}
