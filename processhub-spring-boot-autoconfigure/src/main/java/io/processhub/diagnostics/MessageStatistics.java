/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.diagnostics;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

import io.processhub.observation.MethodFigures;
import io.processhub.time.HubScheduler;

/**
 * Holds the message statistics of a hub on this node, with one {@link MethodStatistics}
 * for each handler method. Thread-safe.
 */
public final class MessageStatistics {

	/**
	 * The placeholder method name under which dropped one-way messages are counted,
	 * because their real method is not known without deserializing them.
	 */
	public static final String DROPPED = "(send)";

	/**
	 * The maximum number of methods that are tracked separately. Further methods are
	 * counted as "other". This limits the heap usage and the number of meters if an
	 * application generates message classes at run time.
	 */
	public static final int MAX_METHODS = 1000;

	private final Intervals intervals;

	private final Consumer<MethodFigures> listener;

	private final Map<List<String>, MethodStatistics> methods = new ConcurrentHashMap<>();

	/**
	 * Create a new {@code MessageStatistics}.
	 * @param scheduler the source of time
	 * @param listener receives the statistics of each method when they are first created
	 */
	public MessageStatistics(HubScheduler scheduler, Consumer<MethodFigures> listener) {
		this.intervals = new Intervals(scheduler);
		this.listener = listener;
	}

	public MethodStatistics of(String type, String method) {
		MethodStatistics known = this.methods.get(List.of(type, method));
		if (known != null) {
			return known;
		}
		String name = (this.methods.size() < MAX_METHODS) ? method : "other";
		MethodStatistics created = new MethodStatistics(type, name, this.intervals);
		known = this.methods.putIfAbsent(List.of(type, name), created);
		if (known != null) {
			return known;
		}
		this.listener.accept(created);
		return created;
	}

	/**
	 * Return the history of each method that has received messages in the last five
	 * minutes.
	 */
	public List<MethodHistory> histories() {
		return this.methods.values().stream().map(MethodStatistics::history).filter((each) -> !each.isEmpty()).toList();
	}

	/**
	 * Return the time that {@link MethodHistory#lastMinute()} covers.
	 */
	public Duration window() {
		return this.intervals.window();
	}

}
