/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.annotation;

/**
 * The strategy to apply when the buffer of a stream subscriber is full.
 *
 * @since 0.1.0
 * @see OnOverflow
 */
public enum Overflow {

	/**
	 * Older items are dropped, so the subscriber receives the latest ones.
	 */
	LATEST,

	/**
	 * The subscriber receives the buffered items, followed by a
	 * {@link io.processhub.StreamOverflowException}.
	 */
	ERROR

}
