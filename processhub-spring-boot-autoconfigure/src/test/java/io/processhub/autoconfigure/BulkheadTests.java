/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ConfigurableApplicationContext;
import reactor.core.publisher.Flux;

import io.processhub.ProcessHubOperations;
import io.processhub.ProcessSpec;
import io.processhub.StartOptions;
import io.processhub.StopReason;
import io.processhub.annotation.Durability;
import io.processhub.annotation.HubProcess;
import io.processhub.annotation.OnMessage;
import io.processhub.core.ProcessHubs;
import io.processhub.diagnostics.HubDiagnostics;
import io.processhub.diagnostics.HubReport;
import io.processhub.diagnostics.ProcessLoad;
import io.processhub.process.ProcessContext;
import io.processhub.process.ProcessLifecycle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Tests with blocking handlers on two nodes that one type cannot take all threads, and
 * that {@link HubProcess#maxConcurrency()} causes no deadlock.
 */
@Tag("integration")
class BulkheadTests {

	private static final Duration TIMEOUT = Duration.ofSeconds(60);

	private static final int THREADS = 8;

	private static final List<ConfigurableApplicationContext> nodes = new ArrayList<>();

	private static final AtomicInteger blocked = new AtomicInteger();

	private static volatile CompletableFuture<Void> provider = new CompletableFuture<>();

	private static ProcessHubOperations hub;

	@BeforeAll
	static void start() {
		LoopbackCluster cluster = new LoopbackCluster();
		for (String label : List.of("first", "second")) {
			nodes.add(cluster.start(nodes.size(),
					List.of("processhub.executor.worker-threads=" + THREADS,
							"processhub.cluster.labels." + label + "=true", "processhub.hubs.default.call-timeout=60s",
							"limit=2"),
					Order.class, Cart.class, SlowStart.class, Limited.class, Remote.class, Visit.class, Session.class));
		}
		hub = nodes.get(0).getBean(ProcessHubOperations.class);
		await().atMost(TIMEOUT).until(() -> hub.nodes().size() == 2);
	}

	@AfterEach
	void release() {
		provider.complete(null);
		await().atMost(TIMEOUT).until(() -> blocked.get() == 0 && isIdle());
		provider = new CompletableFuture<>();
	}

	@AfterAll
	static void stop() {
		nodes.forEach(ConfigurableApplicationContext::close);
		nodes.clear();
	}

	@Test
	void otherTypesAreServedWhileOneBlocksAllThreads() {
		List<CompletableFuture<Object>> orders = callEach("order-", 100, new Block());
		await().atMost(TIMEOUT).until(() -> blocked.get() >= THREADS);
		assertThatAllSucceed(callEach("cart-", 20, Route.of()));
		assertThat(orders).noneMatch(CompletableFuture::isDone);
		provider.complete(null);
		assertThatAllSucceed(orders);
	}

	@Test
	void otherTypesStartWhileOneBlocksAllStarts() {
		List<CompletableFuture<Object>> slow = callEach("slow-start-", 40, Route.of());
		await().atMost(TIMEOUT).until(() -> blocked.get() >= THREADS);
		assertThatAllSucceed(callEach("cart-new-", 20, Route.of()));
		provider.complete(null);
		assertThatAllSucceed(slow);
	}

	@Test
	void streamsOfOtherTypesFlowWhileOneBlocksAllStarts() {
		List<CompletableFuture<Object>> slow = callEach("slow-start-more-", 40, Route.of());
		await().atMost(TIMEOUT).until(() -> blocked.get() >= THREADS);
		assertThat(hub.client(Feed.class, "cart-feed").items().blockLast(TIMEOUT)).isEqualTo("item");
		provider.complete(null);
		assertThatAllSucceed(slow);
	}

	@Test
	void repliesOfOtherTypesArriveWhileCallbacksBlockAllThreads() {
		callEach("order-", 40, Route.of()).forEach((call) -> call.thenRunAsync(BulkheadTests::block));
		await().atMost(TIMEOUT).until(() -> blocked.get() >= THREADS);
		assertThatAllSucceed(callEach("remote-", 5, Route.of()));
	}

	@Test
	void otherCallersGetRepliesWhileTheCallbacksOfOneTypeBlockAllThreads() {
		IntStream.range(0, 40).forEach((index) -> hub.send("order-" + index, new CallThenBlock("remote-stock")));
		await().atMost(TIMEOUT).until(() -> blocked.get() >= THREADS);
		assertThatAllSucceed(callEach("remote-", 5, Route.of()));
	}

	@Test
	void repliesArriveWhileSubscribersBlockAllThreads() {
		IntStream.range(0, 40)
			.forEach((index) -> hub.client(Feed.class, "cart-feed").items().subscribe((item) -> block()));
		await().atMost(TIMEOUT).until(() -> blocked.get() >= THREADS);
		assertThatAllSucceed(callEach("cart-", 5, Route.of()));
	}

	@Test
	void idleProcessesArePassivatedWhileOneOfTheirTypeHangsInStopping() {
		hub.send("visit-hung", Route.of());
		assertThatAllSucceed(callEach("visit-", 5, Route.of()));
		await().atMost(TIMEOUT).until(() -> blocked.get() == 1);
		assertThatAllSucceed(callEach("visit-later-", 5, Route.of()));
		awaitRunning("visit-", 1);
	}

	@Test
	void otherTypesArePassivatedWhileAllProcessesOfOneHangInStopping() {
		List<ProcessSpec> visits = IntStream.range(0, 2 * THREADS)
			.mapToObj((index) -> ProcessSpec.of("visit-hung-" + index, "visit"))
			.toList();
		hub.start(visits, StartOptions.defaults());
		await().atMost(TIMEOUT).until(() -> blocked.get() >= THREADS);
		assertThatAllSucceed(callEach("session-", 5, Route.of()));
		awaitRunning("session-", 0);
	}

	@Test
	void waitingForTheLimitHoldsNoThread() {
		List<CompletableFuture<Object>> calls = callEach("limited-", 30, new Block());
		await().atMost(TIMEOUT).until(() -> limitedType().map(ProcessLoad.Type::waitingForPermit).orElse(0) == 28);
		await().atMost(TIMEOUT).until(() -> blocked.get() >= 2);
		assertThat(blocked).hasValue(2);
		await().atMost(TIMEOUT).until(() -> limitedType().orElseThrow().busyThreads() == 2);
		provider.complete(null);
		assertThatAllSucceed(calls);
	}

	@Test
	void limitHoldsForCallsFromOtherProcesses() {
		List<CompletableFuture<Object>> calls = IntStream.range(0, 6)
			.mapToObj((index) -> hub.call("cart-" + index, new Route(List.of("limited-" + index), Wait.JOIN, true)))
			.toList();
		await().atMost(TIMEOUT).until(() -> limitedType().map(ProcessLoad.Type::waitingForPermit).orElse(0) == 4);
		await().during(Duration.ofMillis(700)).atMost(TIMEOUT).until(() -> blocked.get() == 2);
		provider.complete(null);
		assertThatAllSucceed(calls);
	}

	@Test
	void asynchronousHandlerCountsAfterItsCallHasEnded() {
		List<CompletableFuture<Object>> calls = callEach("limited-", 6, new CallThenPay("remote-account"));
		await().during(Duration.ofMillis(700))
			.atMost(TIMEOUT)
			.until(() -> blocked.get() == 2 && limitedType().map(ProcessLoad.Type::waitingForPermit).orElse(0) == 4);
		provider.complete(null);
		assertThatAllSucceed(calls);
	}

	@ParameterizedTest
	@EnumSource
	void chainsThroughTheLimitedTypeDoNotDeadlock(Wait wait) {
		assertThatAllSucceed(IntStream.range(0, 10)
			.mapToObj((index) -> hub.call("limited-a" + index,
					new Route(List.of("limited-b" + index, "remote-" + index, "limited-c" + index), wait, false)))
			.toList());
	}

	@Test
	void cycleThroughABusyProcessDoesNotDeadlock() {
		CompletableFuture<Object> busy = hub.call("cart-busy", new BlockThenCall("limited-needed"));
		await().atMost(TIMEOUT).until(() -> blocked.get() == 1);
		List<CompletableFuture<Object>> holders = callEach("limited-holder-", 2, Route.of("cart-busy"));
		await().atMost(TIMEOUT).until(() -> limitedType().map(ProcessLoad.Type::busyThreads).orElse(0) == 2);
		provider.complete(null);
		assertThatAllSucceed(holders);
		assertThatAllSucceed(List.of(busy));
	}

	private static List<CompletableFuture<Object>> callEach(String prefix, int count, Object message) {
		return IntStream.range(0, count).mapToObj((index) -> hub.call(prefix + index, message)).toList();
	}

	private static void assertThatAllSucceed(List<CompletableFuture<Object>> calls) {
		assertThat(CompletableFuture.allOf(calls.toArray(CompletableFuture[]::new))).succeedsWithin(TIMEOUT);
	}

	private static void awaitRunning(String prefix, int count) {
		await().atMost(TIMEOUT)
			.until(() -> hub.processes()
				.stream()
				.filter((process) -> process.id().startsWith(prefix))
				.count() == count);
	}

	private static ProcessLoad load() {
		HubReport report = HubDiagnostics.of(nodes.get(0).getBean(ProcessHubs.class), "default")
			.report()
			.toCompletableFuture()
			.join();
		return Objects.requireNonNull(report.nodes().get(0).report()).processes();
	}

	private static boolean isIdle() {
		return load().types().isEmpty();
	}

	private static Optional<ProcessLoad.Type> limitedType() {
		return load().types().stream().filter((type) -> type.name().equals("limited")).findFirst();
	}

	private static void block() {
		blocked.incrementAndGet();
		provider.join();
		blocked.decrementAndGet();
	}

	enum Wait {

		JOIN, ALL_OF, FUTURE, JOINED_CHAIN

	}

	record CallThenPay(String id) {

	}

	record CallThenBlock(String id) {
	}

	public interface Feed {

		Flux<String> items();

	}

	record Block() {

	}

	record BlockThenCall(String id) {

	}

	/**
	 * Passes through processes, each of which waits for the next.
	 */
	record Route(List<String> ids, Wait style, boolean blocks) {

		static Route of(String... ids) {
			return new Route(List.of(ids), Wait.JOIN, false);
		}

	}

	abstract static class Hop {

		@Autowired
		private ProcessHubOperations operations;

		@OnMessage
		void block(Block message) {
			BulkheadTests.block();
		}

		@OnMessage
		CompletableFuture<Void> callThenBlock(CallThenBlock message) {
			return this.operations.call(message.id(), Route.of()).thenRunAsync(BulkheadTests::block);
		}

		@OnMessage
		void blockThenCall(BlockThenCall message) {
			BulkheadTests.block();
			this.operations.call(message.id(), Route.of()).join();
		}

		@OnMessage
		CompletableFuture<Object> route(Route route) {
			List<String> ids = route.ids();
			if (ids.isEmpty()) {
				if (route.blocks()) {
					BulkheadTests.block();
				}
				return CompletableFuture.completedFuture("arrived");
			}
			Route rest = new Route(ids.subList(1, ids.size()), route.style(), route.blocks());
			CompletableFuture<Object> reply = this.operations.call(ids.get(0), rest);
			return switch (route.style()) {
				case JOIN -> CompletableFuture.completedFuture(reply.join());
				case ALL_OF -> CompletableFuture.completedFuture(CompletableFuture.allOf(reply).join());
				// The second call is made on another thread
				case FUTURE -> reply.thenCompose((first) -> this.operations.call(ids.get(0), Route.of()));
				case JOINED_CHAIN -> CompletableFuture
					.completedFuture(reply.thenCompose((first) -> this.operations.call(ids.get(0), Route.of())).join());
			};
		}

		@OnMessage
		CompletableFuture<Void> callThenPay(CallThenPay message) {
			this.operations.call(message.id(), Route.of()).join();
			blocked.incrementAndGet();
			return provider.thenRun(blocked::decrementAndGet);
		}

	}

	@HubProcess(value = "order", onDemand = "order-*", labels = "first")
	static class Order extends Hop {

	}

	@HubProcess(value = "cart", onDemand = "cart-*", labels = "first")
	static class Cart extends Hop implements Feed {

		@Override
		public Flux<String> items() {
			return Flux.just("item");
		}

	}

	@HubProcess(value = "slow-start", onDemand = "slow-start-*", labels = "first")
	static class SlowStart extends Hop implements ProcessLifecycle {

		@Override
		public void started(ProcessContext context) {
			BulkheadTests.block();
		}

	}

	@HubProcess(value = "limited", onDemand = "limited-*", labels = "first", maxConcurrency = "${limit}")
	static class Limited extends Hop {

	}

	@HubProcess(value = "remote", onDemand = "remote-*", labels = "second")
	static class Remote extends Hop {

	}

	@HubProcess(value = "visit", onDemand = "visit-*", labels = "first", idle = "1s", durable = Durability.NONE,
			shutdownTimeout = "5m")
	static class Visit extends Hop implements ProcessLifecycle {

		private boolean hangs;

		@Override
		public void started(ProcessContext context) {
			this.hangs = context.id().contains("hung");
		}

		@Override
		public void stopping(StopReason reason) {
			if (this.hangs) {
				BulkheadTests.block();
			}
		}

	}

	@HubProcess(value = "session", onDemand = "session-*", labels = "first", idle = "1s", durable = Durability.NONE)
	static class Session extends Hop {

	}

}
