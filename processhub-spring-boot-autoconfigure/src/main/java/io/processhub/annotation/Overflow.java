/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.annotation;

/**
 * What happens when a subscriber of a stream has fallen behind by a whole buffer.
 *
 * @since 0.1.0
 * @see OnOverflow
 */
public enum Overflow {

	/**
	 * The subscriber misses older items, and gets the latest.
	 */
	LATEST,

	/**
	 * The subscriber gets the items in the buffer, and then a
	 * {@link io.processhub.StreamOverflowException}.
	 */
	ERROR

}
