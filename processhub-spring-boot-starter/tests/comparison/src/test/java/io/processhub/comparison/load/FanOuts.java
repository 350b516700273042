/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.comparison.load;

/**
 * A contender whose workflows can make many requests at once.
 */
public interface FanOuts {

	/**
	 * Request each number from 1 to {@code size} from a task, and return the sum of the
	 * replies once it has been committed.
	 * @param paced whether only 100 tasks start per second, so that each reply has its
	 * own commit
	 */
	long fanOut(String id, int size, boolean paced);

}
