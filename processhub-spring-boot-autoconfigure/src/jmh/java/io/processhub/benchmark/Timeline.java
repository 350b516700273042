/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.benchmark;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

import io.processhub.benchmark.cluster.NodeCluster;
import io.processhub.benchmark.cluster.NodeProcess;
import io.processhub.benchmark.cluster.Span;
import io.processhub.benchmark.node.BenchmarkNode;
import io.processhub.benchmark.trace.Mark;

/**
 * What has happened on all nodes of a cluster, in the order of time.
 */
final class Timeline {

	private final List<Event> events = new ArrayList<>();

	/**
	 * End the traces of the nodes.
	 * @param spans the times that are of interest
	 */
	Timeline(NodeCluster<BenchmarkNode> cluster, List<Span> spans) {
		for (NodeProcess<BenchmarkNode> node : cluster.nodes()) {
			node.ask((agent) -> agent.endTrace(spans)).forEach((mark) -> this.events.add(new Event(node.name(), mark)));
		}
		this.events.sort(Comparator.comparingLong((event) -> event.mark().time()));
	}

	/**
	 * Leave out the messages between nodes, which would hide the other events under load.
	 */
	Timeline withoutMessages() {
		this.events.removeIf((event) -> event.mark().what().matches("(call|answer|handler|control message) .*"));
		return this;
	}

	static void begin(NodeCluster<BenchmarkNode> cluster) {
		cluster.nodes().forEach((node) -> node.tell(BenchmarkNode::beginTrace));
	}

	/**
	 * Print the spans of the 50th, 99th, 99.9th and 100th percentile.
	 */
	void printPercentiles(String title, List<Span> spans) {
		List<String> names = List.of("p50", "p99", "p99.9", "slowest");
		for (int i = 0; i < names.size(); i++) {
			print(title + ", " + names.get(i), spans.get(i));
		}
	}

	/**
	 * Print the events of a span. Those of the same kind that are close together on a
	 * node get one line.
	 */
	void print(String title, Span span) {
		long length = span.to() - span.from();
		Figures.print("  %s, %.3f ms:", title, length / 1e6);
		List<List<Event>> lines = new ArrayList<>();
		Map<String, List<Event>> latest = new HashMap<>();
		for (Event event : this.events.stream().filter((each) -> span.includes(each.mark().time())).toList()) {
			List<Event> line = latest.get(event.kind());
			if (line == null || event.mark().time() - last(line).mark().time() > length / 20) {
				line = new ArrayList<>();
				lines.add(line);
				latest.put(event.kind(), line);
			}
			line.add(event);
		}
		lines.forEach((line) -> print(line, span.from()));
	}

	private static void print(List<Event> line, long from) {
		Event first = line.get(0);
		String more = (line.size() == 1) ? "on " + first.mark().thread() : String.format(Locale.ROOT,
				"%d times until %.3f ms", line.size(), (last(line).mark().time() - from) / 1e6);
		Figures.print("    %9.3f ms  %s  %s, %s", (first.mark().time() - from) / 1e6, first.node(), first.mark().what(),
				more);
	}

	private static Event last(List<Event> line) {
		return line.get(line.size() - 1);
	}

	private record Event(String node, Mark mark) {

		String kind() {
			return this.node + " " + this.mark.what();
		}

	}

}
