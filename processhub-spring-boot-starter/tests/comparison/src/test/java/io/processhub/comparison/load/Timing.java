/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.comparison.load;

import java.util.stream.Stream;

/**
 * The times of one run of a {@link Load}.
 *
 * @param operations the number of completed operations
 * @param nanos the time until the last call had returned
 * @param medianNanos the median time of a call
 */
public record Timing(long operations, long nanos, long medianNanos) {

	public static Timing parse(String text) {
		long[] values = Stream.of(text.split(" ")).mapToLong(Long::parseLong).toArray();
		return new Timing(values[0], values[1], values[2]);
	}

	public String format() {
		return this.operations + " " + this.nanos + " " + this.medianNanos;
	}

}
