/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.benchmark;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

import io.processhub.benchmark.cluster.ClusterSetup;
import io.processhub.benchmark.cluster.NodeCluster;
import io.processhub.benchmark.node.BenchmarkNode;
import io.processhub.benchmark.node.Latencies;
import io.processhub.benchmark.node.Operation;
import io.processhub.testing.TestCa;

/**
 * Calls other nodes in two clusters in turns, of which one has TLS.
 */
final class TlsMeasurement implements Measurement {

	private static final int PROCESSES = 10_000;

	private static final int CALLERS = 64;

	private static final Duration WARM_UP = Duration.ofSeconds(30);

	@Override
	public void run(Bench bench) {
		ClusterSetup setup = bench.setup();
		Path directory = setup.directory().resolve("encrypted");
		ClusterSetup withTls = new ClusterSetup(setup.application(), setup.preset(), setup.heap(), setup.jvmArguments(),
				setup.arguments(), directory)
			.with(new TestCa().issue("node").writeTo(directory).stream().map("--"::concat).toList());
		try (NodeCluster<BenchmarkNode> plain = bench.launch();
				NodeCluster<BenchmarkNode> tls = new Bench(bench.options(), withTls, bench.figures()).launch()) {
			for (NodeCluster<BenchmarkNode> cluster : List.of(plain, tls)) {
				Bench.start(cluster, Bench.PREFIX, PROCESSES);
				cluster.watch(false);
				call(cluster, CALLERS, WARM_UP);
			}
			Duration duration = bench.options().duration();
			for (int run = 0; run <= bench.options().runs(); run++) {
				compare(bench.figures(), "1 caller, p50", "µs", run == 0, call(plain, 1, duration).p50() / 1e3,
						call(tls, 1, duration).p50() / 1e3);
				compare(bench.figures(), CALLERS + " callers", "1/s", run == 0,
						call(plain, CALLERS, duration).perSecond(), call(tls, CALLERS, duration).perSecond());
			}
		}
	}

	private static void compare(Figures figures, String measure, String unit, boolean first, double plain, double tls) {
		figures.add("plain text, " + measure, unit, first, plain);
		figures.add("TLS, " + measure, unit, first, tls);
		figures.add("TLS : plain text, " + measure, "ratio", first, tls / plain);
	}

	private static Latencies call(NodeCluster<BenchmarkNode> cluster, int callers, Duration duration) {
		return cluster.node(0).ask((agent) -> agent.measure(Operation.CALL_REMOTE, callers, duration));
	}

}
