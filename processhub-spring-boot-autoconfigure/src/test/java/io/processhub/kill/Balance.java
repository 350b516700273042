/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.kill;

import java.util.stream.Stream;

/**
 * What an account has booked, in a size that does not grow.
 *
 * @param money the sum of the amounts
 * @param legs how many legs
 * @param fingerprint the sum of their fingerprints
 */
record Balance(long money, long legs, long fingerprint) {

	static final Balance EMPTY = new Balance(0, 0, 0);

	static Balance parse(String text) {
		long[] parts = Stream.of(text.split(" ")).mapToLong(Long::parseLong).toArray();
		return new Balance(parts[0], parts[1], parts[2]);
	}

	Balance with(Leg leg) {
		return new Balance(this.money + leg.amount(), this.legs + 1, this.fingerprint + leg.fingerprint());
	}

	String format() {
		return this.money + " " + this.legs + " " + this.fingerprint;
	}

}
