/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.comparison;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;

import org.springframework.boot.convert.DurationStyle;
import org.springframework.util.Assert;

/**
 * The options of a comparison. The POM has their defaults.
 *
 * @param rows the rows to measure
 * @param rounds the number of turns of each contender in a row that depends on speed
 * @param turn the length of a turn
 * @param warmUp the longest warm-up, before it is multiplied by the factor of the row
 * @param quick whether to check only that the rows work
 */
record Options(List<Row> rows, int rounds, Duration turn, Duration warmUp, boolean quick) {

	Options {
		Assert.isTrue(rounds > 0, "'comparison.rounds' must be positive");
		Assert.isTrue(turn.toMillis() > 0, "'comparison.turn' must be positive");
	}

	static Options fromSystemProperties() {
		boolean quick = Boolean.getBoolean("comparison.quick");
		return new Options(Rows.select(List.of(System.getProperty("comparison.rows").split(","))),
				quick ? 1 : Integer.parseInt(System.getProperty("comparison.rounds")), duration("comparison.turn"),
				quick ? Duration.ZERO : duration("comparison.warm-up"), quick);
	}

	private static Duration duration(String property) {
		return DurationStyle.detectAndParse(System.getProperty(property), ChronoUnit.SECONDS);
	}

	String describe() {
		return this.quick ? "A quick round with small sizes, whose figures are no measurements"
				: "%d rounds with turns of %d ms".formatted(this.rounds, this.turn.toMillis());
	}

}
