/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.benchmark;

import java.util.List;

import io.processhub.benchmark.cluster.ClusterSetup;
import io.processhub.benchmark.cluster.NodeCluster;
import io.processhub.benchmark.cluster.NodeProcess;
import io.processhub.benchmark.cluster.Settled;
import io.processhub.benchmark.cluster.Span;
import io.processhub.benchmark.node.BenchmarkNode;
import io.processhub.benchmark.node.LoadResult;

/**
 * Kills a node while another one makes {@code --rate} calls per second, and waits until
 * all processes run again.
 */
final class KillMeasurement implements Measurement {

	private static final long LOAD_LEAD_MILLIS = 3000;

	private final boolean oldest;

	/**
	 * Create a measurement.
	 * @param oldest whether the oldest node is killed, which is the master of the cluster
	 */
	KillMeasurement(boolean oldest) {
		this.oldest = oldest;
	}

	@Override
	public void run(Bench bench) {
		for (String preset : bench.options().presets()) {
			ClusterSetup setup = bench.setup().withPreset(preset);
			for (int count : bench.options().counts()) {
				try (NodeCluster<BenchmarkNode> cluster = new NodeCluster<>(setup, BenchmarkNode.class)
					.launch(bench.options().nodes())) {
					Span start = Bench.start(cluster, Bench.PREFIX, count);
					bench.figures()
						.addMillis("start of %s in a new cluster".formatted(Bench.number(count)), true,
								start.to() - start.from());
					for (int i = 0; i <= bench.options().runs(); i++) {
						if (i > 0) {
							cluster.add("replacement-" + i, List.of());
							cluster.awaitSettled(count, Bench.PATIENCE, Settled::isBalanced);
						}
						measure(bench, cluster, preset, count, i == 0);
					}
				}
			}
		}
	}

	private void measure(Bench bench, NodeCluster<BenchmarkNode> cluster, String preset, int count, boolean cold) {
		NodeProcess<BenchmarkNode> victim = cluster.node(this.oldest ? 0 : 1);
		NodeProcess<BenchmarkNode> caller = cluster.node(this.oldest ? 1 : 0);
		caller.tell((agent) -> agent.startLoad(Bench.PREFIX, count, bench.options().rate(), 0));
		NodeCluster.sleep(LOAD_LEAD_MILLIS);
		Timeline.begin(cluster);
		long from = System.nanoTime();
		victim.kill();
		victim.awaitExit(10);
		Settled settled = cluster.awaitSettled(count, Bench.PATIENCE);
		LoadResult load = caller.ask(BenchmarkNode::stopLoad);
		Figures figures = bench.figures();
		String measure = "kill -9 of %s, %s, preset %s, until ".formatted(this.oldest ? "the oldest node" : "a node",
				Bench.number(count), preset);
		figures.addMillis(measure + "all run and all registries agree", cold, settled.since() - from);
		figures.addMillis(measure + "every node knows", cold, settled.nodesSince() - from);
		figures.addMillis(measure + "all run, from when every node knows", cold,
				settled.since() - settled.nodesSince());
		figures.add(measure + "all run, calls that failed", "calls", cold, load.failed());
		Span takeover = new Span(from, settled.since());
		new Timeline(cluster, List.of(takeover)).withoutMessages()
			.print("from the kill until all registries agree", takeover);

	}

}
