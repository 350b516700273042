/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.benchmark.trace;

import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

import org.jspecify.annotations.Nullable;

import io.processhub.benchmark.cluster.Span;

/**
 * The latest events of this JVM, in a ring buffer. To note one allocates nothing.
 */
public final class Trace {

	private static final int SIZE = 1 << 19;

	private static volatile @Nullable Trace current;

	private final AtomicInteger count = new AtomicInteger();

	private final long[] times = new long[SIZE];

	private final String[] threads = new String[SIZE];

	private final String[] events = new String[SIZE];

	private Trace() {
	}

	public static void begin() {
		current = new Trace();
	}

	static boolean isOn() {
		return current != null;
	}

	public static void mark(String what) {
		Trace trace = current;
		if (trace != null) {
			int index = trace.count.getAndIncrement() & (SIZE - 1);
			trace.times[index] = System.nanoTime();
			trace.threads[index] = Thread.currentThread().getName();
			trace.events[index] = what;
		}
	}

	/**
	 * Stop noting events.
	 * @param spans the times that are of interest
	 * @return what has happened in them
	 */
	public static List<Mark> end(List<Span> spans) {
		Trace trace = Objects.requireNonNull(current);
		current = null;
		return IntStream.range(0, SIZE)
			.filter((index) -> trace.events[index] != null
					&& spans.stream().anyMatch((span) -> span.includes(trace.times[index])))
			.mapToObj((index) -> new Mark(trace.times[index], trace.threads[index], trace.events[index]))
			.toList();
	}

}
