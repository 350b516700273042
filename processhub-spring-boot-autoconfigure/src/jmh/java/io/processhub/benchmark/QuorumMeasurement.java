/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.benchmark;

import java.time.Duration;
import java.util.List;

import io.processhub.benchmark.cluster.NodeCluster;
import io.processhub.benchmark.node.BenchmarkNode;
import io.processhub.benchmark.node.Latencies;

/**
 * Measures calls to {@code CLUSTER} and {@code STORE} processes under a quorum: those
 * that change the state, and those that only need the ownership check.
 */
final class QuorumMeasurement implements Measurement {

	private static final int PROCESSES = 10_000;

	private static final int CALLERS = 64;

	private static final List<String> TYPES = List.of("durable-cluster", "durable-store");

	@Override
	public void run(Bench bench) {
		Bench withQuorum = new Bench(bench.options(),
				bench.setup().with(List.of("--processhub.hubs.default.partition-tolerance.strategy=majority-quorum")),
				bench.figures());
		try (Database database = new Database(bench.setup().directory());
				NodeCluster<BenchmarkNode> cluster = withQuorum.launch(database)) {
			TYPES.forEach((type) -> cluster.node(0).tell((agent) -> agent.startType(type, PROCESSES)));
			cluster.watch(false);
			bench.warmUp((step) -> call(bench, cluster, TYPES.get(step % TYPES.size()), step % 4 < 2, CALLERS));
			for (int run = 0; run < bench.options().runs(); run++) {
				for (String type : TYPES) {
					measure(bench, cluster, type, true);
					measure(bench, cluster, type, false);
				}
			}
		}
	}

	private static void measure(Bench bench, NodeCluster<BenchmarkNode> cluster, String type, boolean changing) {
		String title = type + (changing ? ", change" : ", no change");
		bench.figures()
			.add(title + ", 1 caller, p50", "µs", false, call(bench, cluster, type, changing, 1).p50() / 1e3);
		bench.figures()
			.add(title + ", " + CALLERS + " callers", "1/s", false,
					call(bench, cluster, type, changing, CALLERS).perSecond());
	}

	private static Latencies call(Bench bench, NodeCluster<BenchmarkNode> cluster, String type, boolean changing,
			int callers) {
		Duration duration = bench.options().duration();
		return cluster.node(0)
			.ask((agent) -> changing ? agent.callType(type, PROCESSES, callers, duration)
					: agent.readType(type, PROCESSES, callers, duration));
	}

}
