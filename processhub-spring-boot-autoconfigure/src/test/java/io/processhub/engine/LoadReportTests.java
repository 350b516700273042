/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

import com.jayway.jsonpath.JsonPath;
import org.junit.jupiter.api.Test;

import io.processhub.ProcessUnavailableException;
import io.processhub.diagnostics.ReportJson;
import io.processhub.engine.LoadedCluster.Hang;
import io.processhub.engine.LoadedCluster.Work;
import io.processhub.engine.protocol.MessageKind;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

/**
 * Tests for {@link ReportCollector}, by the JSON of its reports.
 */
class LoadReportTests {

	private final LoadedCluster loaded = new LoadedCluster(0);

	private final TestCluster cluster = this.loaded.cluster;

	private final Member one = this.cluster.join("one");

	private final Member other = this.cluster.join("other");

	@Test
	void methodsOfAllNodesAreAddedUp() {
		List<String> ids = List.of(this.loaded.start(this.one, 1).get(0), this.loaded.start(this.other, 1).get(0));
		for (int i = 0; i < 1000; i++) {
			this.one.hub.call(ids.get(0), new Work(10));
			this.one.hub.call(ids.get(1), new Work(80));
			this.cluster.advance(Duration.ofMillis(100));
		}
		Map<String, Object> report = report();
		assertThat(JsonPath.<List<Object>>read(report, "$.problems")).isEmpty();
		assertThat(JsonPath.<Double>read(report, "$.methods[0].callsPerSecond")).isBetween(19.5, 20.5);
		assertThat(JsonPath.<Double>read(report, "$.methods[0].p99Millis")).isBetween(70.0, 90.0);
		assertThat(JsonPath.<Double>read(report, "$.methods[0].history.handled.sum()")).isEqualTo(2000);
		assertThat(JsonPath.<List<String>>read(report, "$.nodes[*].status")).containsExactly("up", "up");
	}

	@Test
	void droppedMessagesRemainAProblemAfterTheProcessHasRecovered() {
		this.cluster.memoryLimit = 1 << 20;
		Member small = this.cluster.join("small");
		String id = this.loaded.start(small, 1).get(0);
		IntStream.range(0, 20).forEach((index) -> this.one.hub.send(id, new Hang(new byte[100_000])));
		this.cluster.run();
		this.loaded.provider.complete("paid");
		this.cluster.advance(Duration.ofSeconds(10));
		int dropped = 20 - this.loaded.begun.size();
		assertThat(JsonPath.<List<Map<String, Object>>>read(report(), "$.problems"))
			.containsExactly(Map.of("severity", "critical", "type", "counter", "method", "(send)", "text",
					dropped + " messages were dropped for overload in the last minute."));
	}

	@Test
	void messagesThatAFullOutgoingQueueDropsAreCounted() {
		String id = this.loaded.start(this.other, 1).get(0);
		this.cluster.dropped = (sent) -> {
			if (sent.kind() == MessageKind.DELIVER) {
				throw new ProcessUnavailableException("test", null, "The queue is full");
			}
			return false;
		};
		IntStream.range(0, 7).forEach((index) -> this.one.hub.send(id, new Hang()));
		this.cluster.advance(Duration.ofSeconds(10));
		assertThat(JsonPath.<List<String>>read(report(), "$.problems[?(@.method == '(send)')].text")).singleElement()
			.asString()
			.startsWith("7 ");
	}

	@Test
	void hangingHandlerOnAnotherNodeIsNamed() {
		String id = this.loaded.start(this.other, 1).get(0);
		IntStream.range(0, 3).forEach((index) -> this.one.hub.call(id, new Hang()));
		this.cluster.advance(Duration.ofSeconds(7));
		Map<String, Object> report = report();
		assertThat(JsonPath.<List<Map<String, Object>>>read(report, "$.problems")).containsExactly(Map.of("severity",
				"critical", "type", "counter", "method", "LoadedCluster.Hang", "text",
				"3 calls timed out in the last minute. On address of other, 1 handler has been running for up to 7 s."));
		assertThat(JsonPath.<Map<String, Object>>read(report, "$.handlers[0]")).contains(entry("process", id),
				entry("node", "address of other"));
		assertThat(JsonPath.<Map<String, Object>>read(report, "$.mailboxes[0]")).contains(entry("process", id),
				entry("depth", 2));
		this.loaded.provider.complete("paid");
		this.cluster.advance(Duration.ofSeconds(71));
		assertThat(JsonPath.<List<Object>>read(report(), "$.problems")).isEmpty();
	}

	@Test
	void nodeThatDoesNotRespondIsAProblem() {
		this.cluster.lost.add(MessageKind.REPORT);
		assertThat(JsonPath.<List<String>>read(report(), "$.problems[?(@.severity == 'critical')].node"))
			.containsExactly("address of other");
	}

	@Test
	void nodesAreAskedOnlyOnRequestAndAtMostOnceASecond() {
		this.cluster.advance(Duration.ofMinutes(1));
		assertThat(this.cluster.sent(MessageKind.REPORT)).isEmpty();
		report();
		report();
		assertThat(this.cluster.sent(MessageKind.REPORT)).hasSize(1);
	}

	@Test
	void clusterWarningsOfOtherNodesAreListedOnce() {
		Map.of("third", List.of("Shared by 50 %"), "fourth", List.of("Shared by 50 %", "Only here."))
			.forEach((name, warnings) -> {
				Member member = this.cluster.begin(name);
				member.engine.setMemberWarnings(() -> warnings);
				this.cluster.await(member.engine.start());
			});
		assertThat(JsonPath.<List<Map<String, Object>>>read(report(), "$.problems")).containsExactly(
				Map.of("severity", "warning", "text", "Shared by 50 %."),
				Map.of("severity", "warning", "node", "address of fourth", "text", "Only here."));
	}

	private Map<String, Object> report() {
		return ReportJson.of(this.cluster.await(this.one.engine.diagnostics().report()));
	}

}
