/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.benchmark;

import java.time.Duration;
import java.util.Collections;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.util.Assert;

import io.processhub.benchmark.cluster.NodeCluster;
import io.processhub.benchmark.cluster.NodeProcess;
import io.processhub.benchmark.node.Addressee;
import io.processhub.benchmark.node.BenchmarkNode;

/**
 * Sends durable messages to stored processes, and calls them. With PostgreSQL, it does so
 * again beside {@code --counts} delayed messages, of which a tenth is then due at once.
 */
record MessageMeasurement(boolean h2) implements Measurement {

	private static final int PROCESSES = 1000;

	private static final int SENDERS = 512;

	private static final int SINGLES = 200;

	private static final Duration WARM_UP = Duration.ofSeconds(20);

	@Override
	public void run(Bench bench) {
		try (Database database = new Database(bench.setup().directory(), this.h2);
				NodeCluster<BenchmarkNode> cluster = bench.launch(database)) {
			cluster.node(0).tell((agent) -> agent.startType(Addressee.TYPE, PROCESSES));
			cluster.node(0).ask((agent) -> agent.sendDurably(PROCESSES, SENDERS, WARM_UP));
			cluster.node(0).ask((agent) -> agent.callType(Addressee.TYPE, PROCESSES, SENDERS, WARM_UP));
			measure(bench, cluster, database + ", empty table");
			if (database.url().startsWith("jdbc:postgresql:")) {
				JdbcTemplate jdbc = new JdbcTemplate(new DriverManagerDataSource(database.url()));
				int rows = Collections.max(bench.options().counts());
				cluster.node(0).tell(BenchmarkNode::delayDurably);
				copy(jdbc, rows, System.currentTimeMillis() + Duration.ofDays(1).toMillis());
				jdbc.execute("VACUUM ANALYZE PROCESSHUB_MESSAGE");
				jdbc.execute("CHECKPOINT");
				measure(bench, cluster, database + ", " + Bench.number(rows) + " rows");
				drain(bench.figures(), cluster, jdbc, rows / 10);
			}
		}
	}

	private static void measure(Bench bench, NodeCluster<BenchmarkNode> cluster, String title) {
		Figures figures = bench.figures();
		Duration duration = bench.options().duration();
		NodeProcess<BenchmarkNode> node = cluster.node(0);
		for (int run = 0; run <= bench.options().runs(); run++) {
			boolean first = run == 0;
			figures.add(title + ", calls", "1/s", first,
					node.ask((agent) -> agent.callType(Addressee.TYPE, PROCESSES, SENDERS, duration)).perSecond());
			figures.add(title + ", messages", "1/s", first,
					node.ask((agent) -> agent.sendDurably(PROCESSES, SENDERS, duration)));
			figures.add(title + ", one call, p50", "µs", first,
					node.ask((agent) -> agent.callType(Addressee.TYPE, PROCESSES, 1, duration)).p50() / 1e3);
			long[] nanos = node.ask((agent) -> agent.timeDurably(PROCESSES, SINGLES));
			figures.add(title + ", commit to handler, p50", "µs", first, nanos[SINGLES / 2] / 1e3);
			figures.add(title + ", commit to handler, p99", "µs", first, nanos[SINGLES * 99 / 100] / 1e3);
		}
		figures.add(title + ", heap", "MB", false, heap(cluster));
	}

	private static void drain(Figures figures, NodeCluster<BenchmarkNode> cluster, JdbcTemplate jdbc, int count) {
		long before = sum(jdbc);
		copy(jdbc, count, System.currentTimeMillis());
		long from = System.nanoTime();
		double heap = 0;
		for (int second = 0; sum(jdbc) < before + count; second++) {
			Assert.state(second < 10 * Bench.PATIENCE.toSeconds(), "Some messages are not handled");
			NodeCluster.sleep(1000);
			heap = (second % 10 == 0) ? Math.max(heap, heap(cluster)) : heap;
		}
		figures.add(Bench.number(count) + " due at once, until handled", "s", false, (System.nanoTime() - from) / 1e9);
		figures.add(Bench.number(count) + " due at once, heap", "MB", false, heap);
		Assert.state(sum(jdbc) == before + count, "Some messages count twice");
	}

	private static void copy(JdbcTemplate jdbc, int count, long dueAt) {
		jdbc.update(
				"""
						INSERT INTO PROCESSHUB_MESSAGE (HUB_ID, PROCESS_ID, PHASE, DUE_AT, NAME, FORMAT, BODY, FAILED_ATTEMPTS, SENT_AT)
						SELECT HUB_ID, ? || (N % ?), PHASE, ?, NAME, FORMAT, BODY, 0, SENT_AT
						FROM (SELECT * FROM PROCESSHUB_MESSAGE LIMIT 1) FIRST, GENERATE_SERIES(1, ?) N""",
				Addressee.TYPE, PROCESSES, dueAt, count);
	}

	private static long sum(JdbcTemplate jdbc) {
		return jdbc.queryForObject(
				"SELECT SUM((CONVERT_FROM(STATE, 'UTF8')::JSON ->> 'value')::BIGINT) FROM PROCESSHUB_PROCESS",
				Long.class);
	}

	private static double heap(NodeCluster<BenchmarkNode> cluster) {
		return cluster.nodes().stream().mapToLong((node) -> node.ask(BenchmarkNode::usedHeap)).max().orElse(0) / 1e6;
	}

}
