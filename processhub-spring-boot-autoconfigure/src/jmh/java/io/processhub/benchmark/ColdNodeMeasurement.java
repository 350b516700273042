/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.benchmark;

import java.util.List;

import io.processhub.benchmark.cluster.NodeCluster;
import io.processhub.benchmark.cluster.NodeProcess;
import io.processhub.benchmark.cluster.Settled;
import io.processhub.benchmark.node.BenchmarkNode;
import io.processhub.benchmark.node.Latencies;
import io.processhub.benchmark.node.Operation;

/**
 * Measures the first calls of a node that has just been deployed. Each round starts a new
 * JVM.
 */
final class ColdNodeMeasurement implements Measurement {

	private static final int PROCESSES = 1000;

	/**
	 * The time that a load balancer takes to notice that the node is ready.
	 */
	private static final long PROBE_MILLIS = 2000;

	@Override
	public void run(Bench bench) {
		try (NodeCluster<BenchmarkNode> cluster = new NodeCluster<>(bench.setup(), BenchmarkNode.class)
			.launch(bench.options().nodes() - 1)) {
			Bench.start(cluster, Bench.PREFIX, PROCESSES);
			for (int run = 0; run <= bench.options().runs(); run++) {
				NodeProcess<BenchmarkNode> node = cluster.add("deployed", List.of());
				cluster.awaitSettled(PROCESSES, Bench.PATIENCE, Settled::isBalanced);
				cluster.watch(false);
				NodeCluster.sleep(PROBE_MILLIS);
				bench.figures()
					.addMillis("new node, processor time until its first call", run == 0,
							node.ask(BenchmarkNode::usage).processor());
				Latencies calls = node
					.ask((agent) -> agent.measure(Operation.CALL_REMOTE, 1, bench.options().duration()));
				bench.figures().add("new node, remote call, p50", "µs", run == 0, calls.p50() / 1e3);
				bench.figures().addMillis("new node, slowest remote call", run == 0, calls.max());
				node.terminate();
				node.awaitExit(Bench.PATIENCE.toSeconds());
				cluster.watch(true);
			}
		}
	}

}
