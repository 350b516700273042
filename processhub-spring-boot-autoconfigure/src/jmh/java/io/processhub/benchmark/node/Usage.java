/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.benchmark.node;

import java.io.Serializable;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;

import com.sun.management.OperatingSystemMXBean;

/**
 * What JVMs have used.
 *
 * @param processor the processor time, in nanoseconds
 * @param compiler for how many milliseconds code was being compiled
 * @param collector for how many milliseconds garbage was being collected
 */
public record Usage(long processor, long compiler, long collector) implements Serializable {

	static Usage ofThisJvm() {
		return new Usage(((OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean()).getProcessCpuTime(),
				ManagementFactory.getCompilationMXBean().getTotalCompilationTime(),
				ManagementFactory.getGarbageCollectorMXBeans()
					.stream()
					.mapToLong(GarbageCollectorMXBean::getCollectionTime)
					.sum());
	}

	public Usage plus(Usage other) {
		return new Usage(this.processor + other.processor, this.compiler + other.compiler,
				this.collector + other.collector);
	}

	public Usage since(Usage before) {
		return new Usage(this.processor - before.processor, this.compiler - before.compiler,
				this.collector - before.collector);
	}

}
