/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.comparison;

import java.util.function.ToDoubleFunction;

/**
 * A figure of a {@link Sample}. Counts are per operation.
 */
enum Metric {

	THROUGHPUT("per second", (sample) -> sample.timing().operations() * 1e9 / sample.timing().nanos()),

	LATENCY("ms", (sample) -> sample.timing().medianNanos() / 1e6),

	ROUND_TRIPS("round trips", (sample) -> sample.perOperation(sample.roundTrips())),

	STATEMENTS("statements", (sample) -> sample.sumPerOperation(Sample.SqlUsage::calls)),

	COMMITS("commits", (sample) -> sample.perOperation(sample.commits())),

	PAGES("pages read", (sample) -> sample.sumPerOperation(Sample.SqlUsage::pages)),

	WAL("bytes of WAL", (sample) -> sample.sumPerOperation(Sample.SqlUsage::walBytes));

	private final String unit;

	private final ToDoubleFunction<Sample> value;

	Metric(String unit, ToDoubleFunction<Sample> value) {
		this.unit = unit;
		this.value = value;
	}

	String unit() {
		return this.unit;
	}

	double of(Sample sample) {
		return this.value.applyAsDouble(sample);
	}

	/**
	 * Return whether the figure depends on the speed of the machine. Commits do, because
	 * concurrent changes share one.
	 */
	boolean dependsOnSpeed() {
		return this == THROUGHPUT || this == LATENCY || this == COMMITS;
	}

}
