/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.work;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;

/**
 * Finds the workers of a pool that have been blocked in one task for a second. A worker
 * that computes does not count, because further threads would only compete with it for
 * the processors. Used by the thread of the scheduler.
 */
final class HungWorkers {

	private static final long INTERVAL_NANOS = Duration.ofSeconds(1).toNanos();

	/**
	 * A worker is blocked if it has used less than this share of a processor.
	 */
	private static final double MAX_CPU_SHARE = 0.01;

	private Map<Worker, Sample> samples = Map.of();

	private long sampledAt;

	int count(Collection<Worker> workers, long now) {
		if (this.samples.isEmpty() || now - this.sampledAt >= INTERVAL_NANOS) {
			Map<Worker, Sample> current = new HashMap<>();
			workers.forEach((worker) -> current.put(worker, sample(worker, now - this.sampledAt)));
			this.samples = current;
			this.sampledAt = now;
		}
		return (int) this.samples.entrySet()
			.stream()
			.filter((each) -> each.getValue().hung() && each.getValue().tasks() == each.getKey().tasks())
			.count();
	}

	private Sample sample(Worker worker, long elapsed) {
		Sample previous = this.samples.get(worker);
		long cpuTime = cpuTime(worker.thread());
		int tasks = worker.tasks();
		boolean hung = previous != null && previous.tasks() == tasks && !worker.isWaiting()
				&& !WorkQueue.isIdle(worker.thread()) && cpuTime - previous.cpuTime() < elapsed * MAX_CPU_SHARE;
		return new Sample(tasks, cpuTime, hung);
	}

	static long cpuTime(Thread thread) {
		ThreadMXBean threads = ManagementFactory.getThreadMXBean();
		return threads.isThreadCpuTimeSupported() ? threads.getThreadCpuTime(thread.threadId()) : 0;
	}

	private record Sample(int tasks, long cpuTime, boolean hung) {
	}

}
