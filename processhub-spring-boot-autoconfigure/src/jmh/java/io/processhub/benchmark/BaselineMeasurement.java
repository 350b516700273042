/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.benchmark;

import java.time.Duration;

import org.springframework.util.Assert;

import io.processhub.benchmark.cluster.NodeCluster;
import io.processhub.benchmark.cluster.NodeProcess;
import io.processhub.benchmark.node.Addressee;
import io.processhub.benchmark.node.BenchmarkNode;
import io.processhub.benchmark.node.Latencies;
import io.processhub.benchmark.node.Operation;

/**
 * Measures {@code STORE} and durable messages beside {@code pgbench}, and {@code CLUSTER}
 * beside {@code IMap.set}. Each round contains all of them, so that the ratios do not
 * depend on the changing speed of the machine.
 */
final class BaselineMeasurement implements Measurement {

	private static final int PROCESSES = 10_000;

	private static final int RECIPIENTS = 1000;

	private static final int STORE_CALLERS = 512;

	private static final int CLUSTER_CALLERS = 64;

	private static final int PGBENCH_CLIENTS = 16;

	private static final Duration SHORT = Duration.ofSeconds(1);

	@Override
	public void run(Bench bench) {
		try (Database database = new Database(bench.setup().directory());
				NodeCluster<BenchmarkNode> cluster = bench.launch(database)) {
			Assert.state(database.url().startsWith("jdbc:postgresql:"), "This measurement needs PostgreSQL");
			Pgbench pgbench = new Pgbench(database, PROCESSES, bench.setup().directory());
			cluster.watch(false);
			NodeProcess<BenchmarkNode> node = cluster.node(0);
			node.tell((agent) -> agent.startType("durable-store", PROCESSES));
			node.tell((agent) -> agent.startType("durable-cluster", PROCESSES));
			node.tell((agent) -> agent.startType(Addressee.TYPE, RECIPIENTS));
			for (int run = 0; run <= bench.options().runs(); run++) {
				Round round = new Round(node, bench.figures(), bench.options().duration(), run == 0);
				round.store(pgbench);
				round.cluster();
				if (run == 0) {
					bench.warmUp(round::warmUp);
				}
			}
		}
	}

	private record Round(NodeProcess<BenchmarkNode> node, Figures figures, Duration duration, boolean cold) {

		void warmUp(int step) {
			// With few callers, the JIT compilers get a larger share of the processors
			boolean few = step % 12 >= 4;
			switch (step % 4) {
				case 0 -> call("durable-store", few ? 2 : STORE_CALLERS);
				case 1 -> call("durable-cluster", few ? 2 : CLUSTER_CALLERS);
				case 2 -> send(few ? 2 : STORE_CALLERS);
				default -> set(1);
			}
		}

		void store(Pgbench pgbench) {
			compare("STORE, 1 caller", "pgbench", "µs", call("durable-store", 1).p50() / 1e3,
					1e6 / pgbench.commitsPerSecond(1, SHORT));
			Latencies many = call("durable-store", STORE_CALLERS);
			compare("STORE, 512 callers", "pgbench", "1/s", many.perSecond(),
					pgbench.commitsPerSecond(PGBENCH_CLIENTS, this.duration));
			this.figures.addMillis("STORE, 512 callers, p99", this.cold, many.p99());
			this.figures.add("durable messages, 512 senders", "1/s", this.cold, send(STORE_CALLERS));
		}

		void cluster() {
			compare("CLUSTER, 1 caller", "IMap.set", "µs", call("durable-cluster", 1).p50() / 1e3, set(1).p50() / 1e3);
			compare("CLUSTER, 64 callers", "IMap.set", "1/s", call("durable-cluster", CLUSTER_CALLERS).perSecond(),
					set(CLUSTER_CALLERS).perSecond());
		}

		private void compare(String measure, String baseline, String unit, double ours, double plain) {
			this.figures.add(measure, unit, this.cold, ours);
			this.figures.add(measure + ", " + baseline, unit, this.cold, plain);
			this.figures.add(measure + " : " + baseline, "ratio", this.cold, ours / plain);
		}

		private Latencies call(String type, int callers) {
			return this.node.ask((agent) -> agent.callType(type, PROCESSES, callers, duration(callers)));
		}

		private double send(int senders) {
			return this.node.ask((agent) -> agent.sendDurably(RECIPIENTS, senders, duration(senders)));
		}

		private Latencies set(int callers) {
			return this.node.ask((agent) -> agent.measure(Operation.MAP_SET_REMOTE, callers, duration(callers)));
		}

		private Duration duration(int callers) {
			return (callers == 1) ? SHORT : this.duration;
		}

	}

}
