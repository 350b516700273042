/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.integration;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;

import brave.Span.Kind;
import brave.handler.MutableSpan;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import io.processhub.ProcessSpec;
import io.processhub.StartOptions;
import io.processhub.integration.TestHubs.Node;
import io.processhub.integration.TestTracer.Traced;
import io.processhub.integration.TracedProcess.Order;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for traces over two nodes of a cluster, each with a tracer of its own.
 */
@Tag("integration")
class TracingIntegrationTests {

	private static final List<String> IDS = IntStream.range(0, 20).mapToObj((i) -> "p" + i).toList();

	private final Map<String, TestTracer> tracers = new ConcurrentHashMap<>();

	private final TestHubs hubs = new TestHubs(2)
		.observing((node) -> this.tracers.computeIfAbsent(node, (name) -> new TestTracer()).observations());

	private Node first;

	private Node second;

	private TestTracer here;

	private TestTracer there;

	@BeforeEach
	void start() {
		this.first = this.hubs.startNode("here");
		this.second = this.hubs.startNode("there");
		this.first.hub()
			.start(IDS.stream().map((id) -> ProcessSpec.of(id, TestHubs.TRACED)).toList(), StartOptions.defaults())
			.join();
		this.here = this.tracers.get("here");
		this.there = this.tracers.get("there");
		this.here.spans.clear();
	}

	@AfterEach
	void close() {
		this.hubs.close();
		this.tracers.values().forEach(TestTracer::close);
	}

	private String idOnSecond() {
		return this.second.hub().localProcesses().iterator().next().id();
	}

	@Test
	void callToAnotherNodeIsOneTrace() {
		String id = idOnSecond();
		Traced<String> call = this.here.trace(() -> this.first.hub().<String>call(id, Order.TELL_TRACE).join());
		assertThat(call.result()).as("trace in the log of the handler").isEqualTo(call.traceId());
		MutableSpan sent = this.here.span("call TracedProcess.Order");
		MutableSpan handled = this.there.span("handle TracedProcess.Order");
		assertThat(sent.kind()).isEqualTo(Kind.CLIENT);
		assertThat(sent.traceId()).isEqualTo(call.traceId());
		assertThat(sent.parentId()).isEqualTo(call.spanId());
		assertThat(handled.kind()).isEqualTo(Kind.SERVER);
		assertThat(handled.traceId()).isEqualTo(call.traceId());
		assertThat(handled.parentId()).isEqualTo(sent.id());
		assertThat(handled.tag("process.id")).isEqualTo(id);
	}

	@Test
	void messageWithoutAnswerTakesItsTraceAlong() {
		for (String id : IDS) {
			Traced<String> sent = this.here.trace(() -> {
				this.first.hub().send(id, Order.NOTE_TRACE);
				return id;
			});
			assertThat(this.first.hub().<String>call(id, Order.TELL_NOTED).join()).as(id).isEqualTo(sent.traceId());
		}
	}

	@Test
	void callToAProcessThatMovesIsOneTrace() {
		List<Traced<CompletableFuture<String>>> calls = new ArrayList<>();
		String moving = idOnSecond();
		CompletableFuture<Void> stopped = CompletableFuture.runAsync(this.second::stop);
		do {
			Traced<CompletableFuture<String>> call = this.here
				.trace(() -> this.first.hub().call(moving, Order.TELL_TRACE));
			calls.add(call);
			if (calls.size() % 20 == 0) {
				call.result().join();
			}
		}
		while (!stopped.isDone());
		stopped.join();
		calls.forEach((call) -> assertThat(call.result().join()).isEqualTo(call.traceId()));
		List<String> handledThere = handled(this.there, moving);
		List<String> handledHere = handled(this.here, moving);
		assertThat(handledThere.size() + handledHere.size()).isEqualTo(calls.size());
		assertThat(handledHere).isNotEmpty();
	}

	@Test
	void moveIsOneTrace() {
		this.second.stop();
		Awaitility.await()
			.untilAsserted(() -> assertThat(this.there.spans).anyMatch((span) -> "migration".equals(span.tag("kind"))));
		Awaitility.await()
			.until(() -> this.here.spans.stream().anyMatch((span) -> "handover of processes".equals(span.name())));
		List<MutableSpan> moves = this.there.spans.stream()
			.filter((span) -> "migration".equals(span.tag("kind")))
			.toList();
		List<MutableSpan> handovers = this.here.spans.stream()
			.filter((span) -> "handover of processes".equals(span.name()))
			.toList();
		assertThat(handovers).hasSameSizeAs(moves);
		assertThat(handovers).extracting(MutableSpan::parentId)
			.containsExactlyInAnyOrderElementsOf(moves.stream().map(MutableSpan::id).toList());
	}

	private static List<String> handled(TestTracer tracer, String id) {
		return tracer.spans.stream()
			.filter((span) -> span.kind() == Kind.SERVER && id.equals(span.tag("process.id")))
			.map(MutableSpan::traceId)
			.toList();
	}

}
