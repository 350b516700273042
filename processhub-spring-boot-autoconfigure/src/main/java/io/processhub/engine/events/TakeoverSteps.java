/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.events;

import java.util.EnumMap;
import java.util.Map;
import java.util.StringJoiner;

/**
 * Records when this node performed the steps of a takeover, for the log. Not thread-safe.
 */
final class TakeoverSteps {

	private final Map<Step, long[]> times = new EnumMap<>(Step.class);

	void note(Step step, long time) {
		long[] span = this.times.computeIfAbsent(step, (first) -> new long[] { time, time });
		span[0] = Math.min(span[0], time);
		span[1] = Math.max(span[1], time);
	}

	/**
	 * Return when the current takeover began.
	 * @param otherwise the value to return if no takeover is in progress
	 */
	long begin(long otherwise) {
		long[] claimed = this.times.get(Step.CLAIMED);
		return (claimed != null) ? claimed[0] : otherwise;
	}

	void clear() {
		this.times.clear();
	}

	/**
	 * Describe the timing of the steps for the log.
	 * @param from the time from which to measure
	 * @return a description in parentheses, or an empty string if no process was taken
	 * over
	 */
	String text(long from) {
		if (!this.times.containsKey(Step.RUNNING)) {
			return "";
		}
		StringJoiner text = new StringJoiner(", ", " (", ")");
		this.times.forEach((step, span) -> {
			long first = Math.max(0, span[0] - from) / 1_000_000;
			long last = Math.max(0, span[1] - from) / 1_000_000;
			text.add(step.label + " after " + first + ((last > first) ? " to " + last : "") + " ms");
		});
		return text.toString();
	}

	/**
	 * The steps of a takeover. This node requests a batch of processes from the
	 * directory, the directory assigns them, and then they are running.
	 */
	enum Step {

		CLAIMED("claimed"), ASSIGNED("assigned"), RUNNING("running");

		private final String label;

		Step(String label) {
			this.label = label;
		}

	}

}
