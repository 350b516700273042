/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.events;

import java.util.EnumMap;
import java.util.Map;
import java.util.StringJoiner;

/**
 * When the steps of a takeover were done on this node, for the log. Not thread-safe.
 */
final class TakeoverSteps {

	private final Map<Step, long[]> times = new EnumMap<>(Step.class);

	void note(Step step, long time) {
		long[] span = this.times.computeIfAbsent(step, (first) -> new long[] { time, time });
		span[0] = Math.min(span[0], time);
		span[1] = Math.max(span[1], time);
	}

	/**
	 * Return when the takeover that is under way has begun.
	 * @param otherwise what to return if there is none
	 */
	long begin(long otherwise) {
		long[] claimed = this.times.get(Step.CLAIMED);
		return (claimed != null) ? claimed[0] : otherwise;
	}

	void clear() {
		this.times.clear();
	}

	/**
	 * Return the steps in words.
	 * @param from the time from which to count
	 * @return a text in brackets, or an empty one if nothing was taken over
	 */
	String text(long from) {
		if (!this.times.containsKey(Step.RUNNING)) {
			return "";
		}
		StringJoiner text = new StringJoiner(", ", " (", ")");
		this.times.forEach((step, span) -> {
			long first = Math.max(0, span[0] - from) / 1_000_000;
			long last = Math.max(0, span[1] - from) / 1_000_000;
			text.add(step.words + " after " + first + ((last > first) ? " to " + last : "") + " ms");
		});
		return text.toString();
	}

	/**
	 * What happens to each batch of processes.
	 */
	enum Step {

		CLAIMED("claimed"), ASSIGNED("assigned"), RUNNING("running");

		private final String words;

		Step(String words) {
			this.words = words;
		}

	}

}
