/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.diagnostics;

import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.processhub.wire.WireReader;
import io.processhub.wire.WireWriter;

/**
 * The message statistics of one method over the last five minutes.
 *
 * @param type the process type
 * @param method the name of the method, or of the message class
 * @param intervals one histogram per time interval, oldest first; the last interval is
 * still in progress
 */
public record MethodHistory(String type, String method, List<Histogram> intervals) {

	/**
	 * Return a histogram that sums up the intervals of the last minute.
	 */
	public Histogram lastMinute() {
		Histogram sum = new Histogram();
		this.intervals.subList(Intervals.COUNT - Intervals.LAST_MINUTE, Intervals.COUNT).forEach(sum::add);
		return sum;
	}

	/**
	 * Return whether a message has been handled in the intervals that cover the given
	 * time up to now.
	 */
	boolean hasHandledWithin(Duration time) {
		long skipped = Math.max(0,
				Intervals.COUNT - 1 - (time.toSeconds() + Intervals.SECONDS - 1) / Intervals.SECONDS);
		return this.intervals.stream().skip(skipped).anyMatch((interval) -> interval.handled() > 0);
	}

	MethodHistory plus(MethodHistory other) {
		return new MethodHistory(this.type, this.method, IntStream.range(0, Intervals.COUNT).mapToObj((index) -> {
			Histogram sum = new Histogram();
			sum.add(this.intervals.get(index));
			sum.add(other.intervals.get(index));
			return sum;
		}).toList());
	}

	boolean isEmpty() {
		return this.intervals.stream().allMatch(Histogram::isEmpty);
	}

	void writeTo(WireWriter writer) {
		writer.writeString(this.type).writeString(this.method);
		this.intervals.forEach((histogram) -> histogram.writeTo(writer));
	}

	static MethodHistory readFrom(WireReader reader) {
		return new MethodHistory(reader.readString(), reader.readString(),
				Stream.generate(() -> Histogram.readFrom(reader)).limit(Intervals.COUNT).toList());
	}

}
