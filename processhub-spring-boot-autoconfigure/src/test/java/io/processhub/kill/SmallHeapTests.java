/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.kill;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.UnaryOperator;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;

import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

import io.processhub.testing.DatabaseServer;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Two nodes with 128 MB of heap each serve 300 MB of state. A node that runs out of
 * memory exits, which fails the test.
 */
@Tag("database")
@Tag("slow")
@Tag("extended")
class SmallHeapTests {

	private static final List<String> IDS = IntStream.range(0, 1500).mapToObj((i) -> "subscription-" + i).toList();

	private static final int CLIENTS = 16;

	/**
	 * Long enough to create the processes and to kill the nodes. On a slower machine, the
	 * reminders fire earlier in the test, which must not change its result.
	 */
	private static final Duration UNTIL_INVOICE = Duration.ofSeconds(35);

	private static final Duration PATIENCE = Duration.ofMinutes(3);

	@Test
	@Timeout(600)
	void nodesSurviveAKillAFullRestartAndAReminderForAllProcesses() throws Exception {
		Path directory = Files.createDirectories(Path.of("target", "kill", "small-heap"));
		SharedClasses classes = new SharedClasses(SubscriptionNode.class, directory, "-Xmx128m",
				"-XX:+ExitOnOutOfMemoryError");
		try (DatabaseServer server = DatabaseServer.postgresql();
				Nodes nodes = new Nodes(2, classes, server.url(), directory, (node) -> {
				}, (number) -> List.of())) {
			JdbcTemplate jdbc = new JdbcTemplate(new DriverManagerDataSource(server.url()));
			jdbc.execute("CREATE TABLE INVOICE (SUBSCRIPTION VARCHAR(100))");
			Awaitility.await().atMost(PATIENCE).until(nodes::areReady);

			Instant invoiceAt = Instant.now().plus(UNTIL_INVOICE);
			UnaryOperator<String> open = (id) -> "open " + id + " " + invoiceAt;
			ask(nodes.get(0), IDS.subList(0, 1000), open);
			assertThat(nodes.areReady()).as("both nodes are alive before the kill").isTrue();
			nodes.kill(1);
			ask(nodes.get(0), IDS.subList(750, IDS.size()), open);
			nodes.killAll(true);
			Awaitility.await().atMost(PATIENCE).until(nodes::areReady);

			Awaitility.await()
				.atMost(PATIENCE)
				.pollInterval(Duration.ofSeconds(1))
				.failFast("A node has died", () -> !nodes.areReady())
				.until(() -> invoices(jdbc).size() >= IDS.size());
			assertThat(ask(nodes.get(1), IDS, (id) -> "read " + id))
				.isEqualTo(IDS.stream().map((id) -> SubscriptionNode.historyOf(id).hashCode() + ":1").toList());
			assertThat(invoices(jdbc).stream().sorted()).isEqualTo(IDS.stream().sorted().toList());
			assertThat(nodes.areReady()).as("both nodes are alive at the end").isTrue();
		}
	}

	private static List<String> invoices(JdbcTemplate jdbc) {
		return jdbc.query("SELECT SUBSCRIPTION FROM INVOICE", (row, number) -> row.getString(1));
	}

	private static List<String> ask(NodeJvm node, List<String> ids, UnaryOperator<String> request) {
		return ids.stream().map(request).gather(Gatherers.mapConcurrent(CLIENTS, (each) -> ask(node, each))).toList();
	}

	/**
	 * Retry a request for as long as the node is alive, because a call may time out
	 * during the failover.
	 */
	private static String ask(NodeJvm node, String request) {
		while (true) {
			assertThat(node.isAlive()).as("the node is alive for '%s'", request).isTrue();
			String reply = node.ask(request).exceptionally((failure) -> "").join();
			if (!reply.isEmpty()) {
				return reply;
			}
			LockSupport.parkNanos(Duration.ofMillis(200).toNanos());
		}
	}

}
