/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.state;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.LongStream;

import io.processhub.wire.WireReader;
import io.processhub.wire.WireWriter;

/**
 * An immutable set of non-negative numbers, as a run-length encoded bitmap. A range takes
 * a few bytes whatever its length, and an arbitrary subset of a range takes at most 1.5
 * bits for each number of the range.
 *
 * @param runs the runs of equal, non-zero words of 64 bits, in ascending order
 */
record NumberSet(List<Run> runs) {

	static final NumberSet EMPTY = new NumberSet(List.of());

	int size() {
		return this.runs.stream().mapToInt((run) -> (int) (run.end() - run.start()) * Long.bitCount(run.bits())).sum();
	}

	boolean contains(long number) {
		return (word(number / Long.SIZE) & bit(number)) != 0;
	}

	/**
	 * Return a copy that does or does not contain a number.
	 */
	NumberSet with(long number, boolean contained) {
		long index = number / Long.SIZE;
		long bits = contained ? (word(index) | bit(number)) : (word(index) & ~bit(number));
		List<Run> changed = new ArrayList<>(this.runs.size() + 2);
		this.runs.forEach((run) -> append(changed, run.start(), Math.min(run.end(), index), run.bits()));
		append(changed, index, index + 1, bits);
		this.runs.forEach((run) -> append(changed, Math.max(run.start(), index + 1), run.end(), run.bits()));
		return new NumberSet(changed);
	}

	NumberSet withAll(LongStream numbers) {
		Map<Long, Long> words = new TreeMap<>();
		this.runs.forEach(
				(run) -> LongStream.range(run.start(), run.end()).forEach((index) -> words.put(index, run.bits())));
		numbers.forEach((number) -> words.merge(number / Long.SIZE, bit(number), (some, more) -> some | more));
		List<Run> changed = new ArrayList<>();
		words.forEach((index, bits) -> append(changed, index, index + 1, bits));
		return new NumberSet(changed);
	}

	private static void append(List<Run> runs, long start, long end, long bits) {
		if (start >= end || bits == 0) {
			return;
		}
		Run last = runs.isEmpty() ? null : runs.getLast();
		if (last != null && last.end() == start && last.bits() == bits) {
			runs.set(runs.size() - 1, new Run(last.start(), end, bits));
		}
		else {
			runs.add(new Run(start, end, bits));
		}
	}

	private long word(long index) {
		for (Run run : this.runs) {
			if (index < run.end()) {
				return (index >= run.start()) ? run.bits() : 0;
			}
		}
		return 0;
	}

	private static long bit(long number) {
		return 1L << (number % Long.SIZE);
	}

	void writeTo(WireWriter writer) {
		writer.writeInt(this.runs.size());
		long end = 0;
		for (Run run : this.runs) {
			writer.writeLong(run.start() - end).writeLong(run.end() - run.start()).writeLong(run.bits());
			end = run.end();
		}
	}

	static NumberSet readFrom(WireReader reader) {
		int count = reader.readCount();
		List<Run> runs = new ArrayList<>(count);
		long end = 0;
		for (int i = 0; i < count; i++) {
			long start = end + reader.readLong();
			end = start + reader.readLong();
			runs.add(new Run(start, end, reader.readLong()));
		}
		return new NumberSet(runs);
	}

	/**
	 * Consecutive words with the same bits.
	 *
	 * @param start the index of the first word
	 * @param end the index after the last word
	 * @param bits the value of each word
	 */
	record Run(long start, long end, long bits) {
	}

}
