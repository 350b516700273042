/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.benchmark;

import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

import io.processhub.benchmark.cluster.NodeCluster;
import io.processhub.benchmark.cluster.Span;
import io.processhub.benchmark.node.BenchmarkNode;
import io.processhub.benchmark.node.Latencies;
import io.processhub.benchmark.node.Operation;
import io.processhub.benchmark.node.Usage;

/**
 * Calls processes, and beside it uses the same instances of Hazelcast without a hub.
 */
final class CallMeasurement implements Measurement {

	private static final int PROCESSES = 10_000;

	private static final int CALLERS = 64;

	private static final List<Operation> CALLS = List.of(Operation.CALL_LOCAL, Operation.CALL_REMOTE);

	private static final List<List<Operation>> COMPARED = List.of(
			List.of(Operation.CALL_LOCAL, Operation.EXECUTOR_LOCAL),
			List.of(Operation.CALL_REMOTE, Operation.EXECUTOR_REMOTE),
			List.of(Operation.CALL_REMOTE, Operation.TCP_ECHO));

	private static final Duration WARM_UP_STEP = Duration.ofSeconds(1);

	private static final Duration IDLE = Duration.ofSeconds(10);

	private final List<Operation> operations;

	/**
	 * Create a measurement.
	 * @param compared whether plain means are measured, too
	 */
	CallMeasurement(boolean compared) {
		this.operations = compared ? List.of(Operation.values()) : CALLS;
	}

	@Override
	public void run(Bench bench) {
		try (NodeCluster<BenchmarkNode> cluster = bench.launch()) {
			Bench.start(cluster, Bench.PREFIX, PROCESSES);
			cluster.watch(false);
			measure(bench, cluster, true);
			bench.warmUp((step) -> cluster.node(0)
				.ask((agent) -> agent.measure(CALLS.get(step % 2), (step % 8 < 2) ? CALLERS : 1, WARM_UP_STEP)));
			for (int i = 0; i < bench.options().runs(); i++) {
				measure(bench, cluster, false);
			}
			trace(cluster);
			Usage before = Bench.usage(cluster);
			NodeCluster.sleep(IDLE.toMillis());
			bench.figures()
				.add("processor time of an idle node", "ms/s", false,
						Bench.usage(cluster).since(before).processor() / 1e6 / IDLE.toSeconds() / cluster.nodes().size());
		}
	}

	private void measure(Bench bench, NodeCluster<BenchmarkNode> cluster, boolean cold) {
		Map<Operation, Latencies> alone = measure(bench, cluster, 1, cold);
		Map<Operation, Latencies> many = measure(bench, cluster, CALLERS, cold);
		for (List<Operation> pair : COMPARED.stream().filter(this.operations::containsAll).toList()) {
			String measure = pair.get(0).title() + " : " + pair.get(1).title();
			bench.figures()
				.add(measure + ", 1 caller, p50", "ratio", cold,
						(double) alone.get(pair.get(0)).p50() / alone.get(pair.get(1)).p50());
			bench.figures()
				.add(measure + ", " + CALLERS + " callers", "ratio", cold,
						many.get(pair.get(0)).perSecond() / many.get(pair.get(1)).perSecond());
		}
	}

	private Map<Operation, Latencies> measure(Bench bench, NodeCluster<BenchmarkNode> cluster, int callers,
			boolean cold) {
		Figures figures = bench.figures();
		Map<Operation, Latencies> all = new EnumMap<>(Operation.class);
		for (Operation operation : this.operations) {
			Usage before = Bench.usage(cluster);
			Latencies times = cluster.node(0)
				.ask((agent) -> agent.measure(operation, callers, bench.options().duration()));
			Usage used = Bench.usage(cluster).since(before);
			all.put(operation, times);
			String measure = operation.title() + ", " + callers + ((callers == 1) ? " caller" : " callers");
			if (callers == 1) {
				figures.add(measure + ", p50", "µs", cold, times.p50() / 1e3);
			}
			else {
				figures.add(measure, "1/s", cold, times.perSecond());
			}
			figures.add(measure + ", p99", "µs", cold, times.p99() / 1e3);
			if (CALLS.contains(operation)) {
				figures.add(measure + ", p99.9", "µs", cold, times.p999() / 1e3);
				figures.add(measure + ", processor time", "µs", cold, used.processor() / 1e3 / times.count());
				figures.add(measure + ", compilers at work", "ms", cold, used.compiler());
				figures.add(measure + ", collectors at work", "ms", cold, used.collector());
			}
		}
		return all;
	}

	private static void trace(NodeCluster<BenchmarkNode> cluster) {
		List<Span> calls = List.of();
		Timeline timeline = null;
		// The first rounds have the code compiled anew, now with the trace
		for (int round = 0; round < 3; round++) {
			Timeline.begin(cluster);
			calls = cluster.node(0).ask((agent) -> agent.sampleCalls(WARM_UP_STEP));
			timeline = new Timeline(cluster, calls);
		}
		timeline.printPercentiles("call to another node", calls);
	}

}
