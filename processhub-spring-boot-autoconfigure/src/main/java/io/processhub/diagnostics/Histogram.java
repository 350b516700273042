/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.diagnostics;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.stream.IntStream;

import io.processhub.wire.WireException;
import io.processhub.wire.WireReader;
import io.processhub.wire.WireWriter;

/**
 * Counts the handler durations and the failures of one method during one time interval.
 * Durations are counted in logarithmic buckets, four for each power of two. Thread-safe.
 */
public final class Histogram {

	/**
	 * The number of duration buckets, which cover one microsecond to more than an hour.
	 */
	private static final int BUCKETS = 128;

	private static final int SIZE = BUCKETS + Failure.values().length;

	private final AtomicIntegerArray counts = new AtomicIntegerArray(SIZE);

	void recordDuration(long nanos) {
		long micros = Math.max(1, nanos / 1000);
		int power = 63 - Long.numberOfLeadingZeros(micros);
		int quarter = (int) ((micros << 2) >> power) & 3;
		this.counts.incrementAndGet(Math.min(BUCKETS - 1, 4 * power + quarter));
	}

	void record(Failure failure) {
		this.counts.incrementAndGet(BUCKETS + failure.ordinal());
	}

	void add(Histogram other) {
		for (int i = 0; i < SIZE; i++) {
			this.counts.accumulateAndGet(i, other.counts.get(i),
					(one, two) -> (int) Math.min(Integer.MAX_VALUE, (long) one + two));
		}
	}

	/**
	 * Return the number of messages whose handler has ended.
	 */
	public long handled() {
		long handled = 0;
		for (int i = 0; i < BUCKETS; i++) {
			handled += this.counts.get(i);
		}
		return handled;
	}

	public long count(Failure failure) {
		return this.counts.get(BUCKETS + failure.ordinal());
	}

	boolean isEmpty() {
		return IntStream.range(0, SIZE).allMatch((index) -> this.counts.get(index) == 0);
	}

	/**
	 * Return a percentile of the handler durations, approximated by the middle of the
	 * bucket that contains it.
	 * @param fraction the percentile as a fraction, such as 0.99
	 * @return the duration, which is zero if no handler has ended
	 */
	public Duration percentile(double fraction) {
		long remaining = (long) Math.ceil(fraction * handled());
		for (int i = 0; i < BUCKETS && remaining > 0; i++) {
			remaining -= this.counts.get(i);
			if (remaining <= 0) {
				return Duration.ofNanos((1L << (i / 4)) * (1125 + 250 * (i % 4)));
			}
		}
		return Duration.ZERO;
	}

	void writeTo(WireWriter writer) {
		writer.writeAll(IntStream.range(0, SIZE).filter((index) -> this.counts.get(index) > 0).boxed().toList(),
				(out, index) -> out.writeByte(index).writeInt(this.counts.get(index)));
	}

	static Histogram readFrom(WireReader reader) {
		Histogram histogram = new Histogram();
		for (int remaining = reader.readCount(); remaining > 0; remaining--) {
			int index = reader.readByte();
			int count = reader.readInt();
			if (index >= SIZE) {
				throw new WireException("A histogram has no index " + index);
			}
			histogram.counts.set(index, Math.max(0, count));
		}
		return histogram;
	}

	/**
	 * The ways in which a message can fail. The ordinals are sent to other nodes, so the
	 * order must not change.
	 */
	public enum Failure {

		/**
		 * The handler has thrown an exception.
		 */
		ERROR,

		/**
		 * The caller has not received a reply in time.
		 */
		TIMEOUT,

		/**
		 * The call was refused because of overload.
		 */
		REJECTION

	}

}
