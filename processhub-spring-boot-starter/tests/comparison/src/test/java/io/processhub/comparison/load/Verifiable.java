/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.comparison.load;

/**
 * A bean that checks the results of all turns before its JVM ends.
 */
public interface Verifiable {

	/**
	 * Check the results.
	 * @return a summary of the verified results
	 * @throws AssertionError if a result is wrong
	 */
	String verify();

}
