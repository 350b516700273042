/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.comparison;

import java.util.List;
import java.util.function.ToLongFunction;

import io.processhub.comparison.load.Timing;

/**
 * The measurements of one turn of one contender.
 *
 * @param timing the times that the callers have observed
 * @param roundTrips the round trips of all nodes to the database
 * @param commits the transactions that have written
 * @param compilerMillis the time that the JIT compilers of all nodes have taken
 * @param statements the usage of each SQL statement
 */
record Sample(Timing timing, long roundTrips, long commits, long compilerMillis, List<SqlUsage> statements) {

	double perOperation(long count) {
		return (double) count / this.timing.operations();
	}

	double sumPerOperation(ToLongFunction<SqlUsage> count) {
		return perOperation(this.statements.stream().mapToLong(count).sum());
	}

	double compilerShare() {
		return this.compilerMillis * 1e6 / this.timing.nanos();
	}

	record SqlUsage(String sql, long calls, long pages, long walBytes) {

	}

}
