/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure.hazelcast;

import java.lang.management.ManagementFactory;
import java.lang.management.OperatingSystemMXBean;

import io.processhub.cluster.LoadSource;

/**
 * {@link LoadSource} that reports the CPU and heap usage of this JVM.
 */
final class JvmLoadSource implements LoadSource {

	private final OperatingSystemMXBean system = ManagementFactory.getOperatingSystemMXBean();

	@Override
	public double cpu() {
		double cpu = (this.system instanceof com.sun.management.OperatingSystemMXBean known) ? known.getProcessCpuLoad()
				: 0;
		return clamp(cpu);
	}

	@Override
	public double heap() {
		Runtime runtime = Runtime.getRuntime();
		return clamp((double) (runtime.totalMemory() - runtime.freeMemory()) / runtime.maxMemory());
	}

	/**
	 * Clamp a value to the range from 0 to 1. The JVM reports NaN or a negative value
	 * until it has a measurement.
	 */
	private static double clamp(double value) {
		return (value > 0) ? Math.min(1, value) : 0;
	}

}
