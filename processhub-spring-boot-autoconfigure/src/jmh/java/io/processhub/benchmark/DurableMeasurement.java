/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.benchmark;

import java.util.List;

import io.processhub.benchmark.cluster.NodeCluster;
import io.processhub.benchmark.node.BenchmarkNode;
import io.processhub.benchmark.node.Latencies;

/**
 * Calls processes whose states change all the time, at each level of durability in turn.
 */
final class DurableMeasurement implements Measurement {

	private static final int PROCESSES = 10_000;

	private static final List<Integer> CALLERS = List.of(64, 512);

	/**
	 * The first type is the baseline for the others.
	 */
	private static final List<String> TYPES = List.of("durable-none", "durable-auto", "durable-cluster",
			"durable-store");

	@Override
	public void run(Bench bench) {
		try (Database database = new Database(bench.setup().directory());
				NodeCluster<BenchmarkNode> cluster = bench.launch(database)) {
			Figures.print("  durable-store is in %s", database);
			TYPES.forEach((type) -> cluster.node(0).tell((agent) -> agent.startType(type, PROCESSES)));
			cluster.watch(false);
			measure(bench, cluster, true);
			bench.warmUp((step) -> measure(bench, cluster, TYPES.get(step % TYPES.size()), 512));
			for (int i = 0; i < bench.options().runs(); i++) {
				measure(bench, cluster, false);
			}
		}
	}

	private void measure(Bench bench, NodeCluster<BenchmarkNode> cluster, boolean cold) {
		for (String type : TYPES) {
			Latencies alone = measure(bench, cluster, type, 1);
			bench.figures().add(type + ", 1 caller, p50", "µs", cold, alone.p50() / 1e3);
		}
		for (int callers : CALLERS) {
			double undurable = 0;
			for (String type : TYPES) {
				Latencies many = measure(bench, cluster, type, callers);
				String measure = type + ", " + callers + " callers";
				undurable = (undurable > 0) ? undurable : many.perSecond();
				bench.figures().add(measure, "1/s", cold, many.perSecond());
				bench.figures().add(measure + ", p50", "µs", cold, many.p50() / 1e3);
				bench.figures().add(measure + ", p99", "µs", cold, many.p99() / 1e3);
				bench.figures().add(measure + " : " + TYPES.get(0), "ratio", cold, many.perSecond() / undurable);
			}
		}
	}

	private static Latencies measure(Bench bench, NodeCluster<BenchmarkNode> cluster, String type, int callers) {
		return cluster.node(0).ask((agent) -> agent.callType(type, PROCESSES, callers, bench.options().duration()));
	}

}
