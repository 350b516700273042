/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.diagnostics;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.ToLongFunction;

import org.jspecify.annotations.Nullable;

import io.processhub.diagnostics.Histogram.Failure;
import io.processhub.observation.MethodFigures;

/**
 * Counts the messages of one method on this node, in total and over the last five
 * minutes. A ring buffer holds one histogram per time interval. An expired histogram is
 * replaced when a message is recorded, so no timer is needed. Thread-safe.
 */
public final class MethodStatistics implements MethodFigures {

	private final String type;

	private final String method;

	private final Intervals intervals;

	private final AtomicReferenceArray<@Nullable Interval> ring = new AtomicReferenceArray<>(Intervals.COUNT);

	/**
	 * The failure counts of the intervals that have been rotated out of the ring buffer.
	 */
	private final long[] retiredFailures = new long[Failure.values().length];

	private long retiredHandled;

	/**
	 * The moving average of the handler duration in microseconds. Not synchronized,
	 * because a lost update does not matter.
	 */
	private int recentMicros;

	MethodStatistics(String type, String method, Intervals intervals) {
		this.type = type;
		this.method = method;
		this.intervals = intervals;
	}

	/**
	 * Record that a handler has ended.
	 * @param now the current time on the monotonic clock
	 * @param nanos the duration of the handler
	 */
	public void handled(long now, long nanos) {
		current(now).recordDuration(nanos);
		int micros = (int) Math.min(Integer.MAX_VALUE, nanos / 1000);
		int recent = this.recentMicros;
		int updated = (recent == 0) ? micros : recent + (micros - recent) / 4;
		if (updated != recent) {
			this.recentMicros = updated;
		}
	}

	/**
	 * Record a failure.
	 * @param now the current time on the monotonic clock
	 * @param failure the kind of the failure
	 */
	public void failed(long now, Failure failure) {
		current(now).record(failure);
	}

	/**
	 * Return the moving average of the recent handler durations, in nanoseconds.
	 */
	public long recentNanos() {
		return 1000L * this.recentMicros;
	}

	private Histogram current(long now) {
		long number = this.intervals.numberAt(now);
		Interval interval = this.ring.get(Math.floorMod(number, Intervals.COUNT));
		return (interval != null && interval.number() >= number) ? interval.histogram() : rotate(number);
	}

	private synchronized Histogram rotate(long number) {
		int index = Math.floorMod(number, Intervals.COUNT);
		Interval old = this.ring.get(index);
		if (old != null && old.number() >= number) {
			return old.histogram();
		}
		if (old != null) {
			this.retiredHandled += old.histogram().handled();
			for (Failure failure : Failure.values()) {
				this.retiredFailures[failure.ordinal()] += old.histogram().count(failure);
			}
		}
		Histogram histogram = new Histogram();
		this.ring.set(index, new Interval(number, histogram));
		return histogram;
	}

	MethodHistory history() {
		long current = this.intervals.current();
		List<Histogram> histograms = new ArrayList<>(Intervals.COUNT);
		for (long number = current - Intervals.COUNT + 1; number <= current; number++) {
			Interval interval = this.ring.get(Math.floorMod(number, Intervals.COUNT));
			histograms.add((interval != null && interval.number() == number) ? interval.histogram() : new Histogram());
		}
		return new MethodHistory(this.type, this.method, histograms);
	}

	@Override
	public String type() {
		return this.type;
	}

	@Override
	public String method() {
		return this.method;
	}

	@Override
	public synchronized long handled() {
		return this.retiredHandled + sum(Histogram::handled);
	}

	@Override
	public long errors() {
		return total(Failure.ERROR);
	}

	@Override
	public long timeouts() {
		return total(Failure.TIMEOUT);
	}

	@Override
	public long rejections() {
		return total(Failure.REJECTION);
	}

	private synchronized long total(Failure failure) {
		return this.retiredFailures[failure.ordinal()] + sum((histogram) -> histogram.count(failure));
	}

	private long sum(ToLongFunction<Histogram> count) {
		long sum = 0;
		for (int i = 0; i < Intervals.COUNT; i++) {
			Interval interval = this.ring.get(i);
			sum += (interval != null) ? count.applyAsLong(interval.histogram()) : 0;
		}
		return sum;
	}

	@Override
	public Duration duration(double fraction) {
		return history().lastMinute().percentile(fraction);
	}

	private record Interval(long number, Histogram histogram) {

	}

}
