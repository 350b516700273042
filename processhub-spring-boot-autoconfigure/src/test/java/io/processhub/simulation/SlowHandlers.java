/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.simulation;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Records when processes run slow handlers. A process handles one message at a time, and
 * some nodes limit the concurrency of its type, so a call can time out in its mailbox
 * without any fault of the cluster.
 */
final class SlowHandlers {

	/**
	 * The time that a saturated process may be idle during a call, for example until a
	 * crash has been detected.
	 */
	private static final long MAX_IDLE_MILLIS = 1000;

	private final Map<String, List<Period>> invocations = new HashMap<>();

	/**
	 * The invocations that may still be running, by node.
	 */
	private final Map<String, List<Period>> running = new HashMap<>();

	/**
	 * The periods in which slow handlers have used up the concurrency limit of a node.
	 */
	private final List<Period> exhausted = new ArrayList<>();

	/**
	 * Record an invocation. Invocations must be recorded in the order of their start.
	 * @param maxConcurrency the limit of the node, or 0 if the node has none
	 */
	void record(String id, String node, int maxConcurrency, long fromMillis, long untilMillis) {
		Period invocation = new Period(node, fromMillis, untilMillis);
		this.invocations.computeIfAbsent(id, (key) -> new ArrayList<>()).add(invocation);
		List<Period> running = this.running.computeIfAbsent(node, (key) -> new ArrayList<>());
		running.removeIf((other) -> other.until() <= fromMillis);
		running.add(invocation);
		if (maxConcurrency > 0 && running.size() >= maxConcurrency) {
			long firstEnd = running.stream().mapToLong(Period::until).min().orElseThrow();
			this.exhausted.add(new Period(node, fromMillis, firstEnd));
		}
	}

	/**
	 * Return whether slow handlers have occupied a process, or the concurrency limit of
	 * its node, for almost a whole period.
	 */
	boolean wasSaturated(String id, long fromMillis, long untilMillis) {
		List<Period> periods = new ArrayList<>(this.invocations.getOrDefault(id, List.of()));
		periods.removeIf((period) -> period.until() <= fromMillis || period.from() >= untilMillis);
		List<String> nodes = periods.stream().map(Period::node).toList();
		this.exhausted.stream().filter((period) -> nodes.contains(period.node())).forEach(periods::add);
		periods.sort(Comparator.comparingLong(Period::from));
		long busy = 0;
		long counted = fromMillis;
		for (Period period : periods) {
			long end = Math.min(period.until(), untilMillis);
			busy += Math.max(0, end - Math.max(period.from(), counted));
			counted = Math.max(counted, end);
		}
		long idle = untilMillis - fromMillis - busy;
		return idle < Math.min(busy, MAX_IDLE_MILLIS);
	}

	private record Period(String node, long from, long until) {

	}

}
