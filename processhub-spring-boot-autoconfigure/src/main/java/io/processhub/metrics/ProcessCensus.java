/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.metrics;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

import io.micrometer.core.instrument.Clock;
import org.jspecify.annotations.Nullable;

import io.processhub.ProcessRole;
import io.processhub.ProcessState;
import io.processhub.observation.HubFigures;

/**
 * Supplies the process counts and the load per type for gauges. The result is cached for
 * one second, so that the processes are counted once for all gauges of a scrape.
 */
final class ProcessCensus {

	private static final long VALID_NANOS = Duration.ofSeconds(1).toNanos();

	private final HubFigures figures;

	private final Clock clock;

	private @Nullable Count latest;

	private long takenAt;

	ProcessCensus(HubFigures figures, Clock clock) {
		this.figures = figures;
		this.clock = clock;
	}

	int processes(ProcessState state) {
		return latest().processes[state.ordinal()];
	}

	int instances(String type, ProcessRole role, ProcessState state) {
		int[][] instances = latest().instances.get(type);
		return (instances != null) ? instances[role.ordinal()][state.ordinal()] : 0;
	}

	Load load(String type) {
		return latest().loads.getOrDefault(type, Load.IDLE);
	}

	private synchronized Count latest() {
		long now = this.clock.monotonicTime();
		Count count = this.latest;
		if (count == null || now - this.takenAt > VALID_NANOS) {
			count = new Count();
			this.figures.count(count);
			this.latest = count;
			this.takenAt = now;
		}
		return count;
	}

	/**
	 * The load of one process type.
	 *
	 * @param busyThreads the number of threads that are running processes of the type
	 * @param deepestMailbox the largest number of messages in one mailbox
	 * @param longestHandler how long the oldest active handler has been running
	 */
	record Load(int busyThreads, int deepestMailbox, Duration longestHandler) {

		static final Load IDLE = new Load(0, 0, Duration.ZERO);

	}

	private static final class Count implements HubFigures.Census {

		private final Map<String, Load> loads = new HashMap<>();

		private final int[] processes = new int[ProcessState.values().length];

		private final Map<String, int[][]> instances = new HashMap<>();

		@Override
		public void load(String type, int busyThreads, int deepestMailbox, Duration longestHandler) {
			this.loads.put(type, new Load(busyThreads, deepestMailbox, longestHandler));
		}

		@Override
		public void process(ProcessState state) {
			this.processes[state.ordinal()]++;
		}

		@Override
		public void instance(String type, ProcessRole role, ProcessState state) {
			this.instances.computeIfAbsent(type,
					(name) -> new int[ProcessRole.values().length][ProcessState.values().length])[role.ordinal()][state
						.ordinal()]++;
		}

	}

}
