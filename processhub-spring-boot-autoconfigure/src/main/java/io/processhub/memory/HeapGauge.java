/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.memory;

/**
 * Measures how much of the heap survives garbage collection.
 */
public interface HeapGauge {

	/**
	 * A gauge whose heap is always empty.
	 */
	HeapGauge NONE = () -> new Reading(Long.MAX_VALUE, 0, 0);

	Reading read();

	/**
	 * The usage of the part of the heap that holds long-lived objects, in bytes.
	 *
	 * @param capacity the maximum size
	 * @param occupied the current usage, including garbage
	 * @param live the usage without garbage, as of the last collection. The value stays
	 * the same between two collections
	 */
	record Reading(long capacity, long occupied, long live) {
	}

}
