/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.context.ConfigurableApplicationContext;

import io.processhub.CallTimeoutException;
import io.processhub.ProcessHubOperations;
import io.processhub.ProcessSpec;
import io.processhub.StartOptions;
import io.processhub.StartResult;
import io.processhub.annotation.HubProcess;
import io.processhub.annotation.OnMessage;
import io.processhub.process.ProcessContext;
import io.processhub.process.ProcessLifecycle;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for processes that start or call others and wait for them.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(60)
class WaitingProcessTests {

	private static final int MANY = 300;

	private ConfigurableApplicationContext context;

	private ProcessHubOperations hub;

	@BeforeAll
	void start() {
		this.context = new LoopbackCluster().start(0,
				List.of("processhub.hubs.default.call-timeout=30s", "processhub.executor.worker-threads=16"),
				Asking.class, Nested.class);
		this.hub = this.context.getBean(ProcessHubOperations.class);
		this.hub.start(specs("asking", 2 * MANY), StartOptions.defaults()).join().orThrow();
	}

	@AfterAll
	void stop() {
		this.context.close();
	}

	private static List<ProcessSpec> specs(String type, int count) {
		return IntStream.range(0, count).mapToObj((i) -> ProcessSpec.of(type + "-" + i, type)).toList();
	}

	@Test
	void hundredsWaitForOthersInTheirHandlers() {
		List<CompletableFuture<String>> calls = IntStream.range(0, MANY)
			.mapToObj((i) -> this.hub.<String>call("asking-" + i, new Ask(List.of("asking-" + (MANY + i)), false)))
			.toList();
		assertThat(calls).allSatisfy(
				(call) -> assertThat(call).succeedsWithin(Duration.ofSeconds(20)).asString().endsWith(" is free"));
	}

	@Test
	void hundredsStartOthersAndWaitForThemWhileTheyStart() {
		StartResult result = this.hub.start(specs("nested", MANY), StartOptions.defaults()).join();
		assertThat(result.errors()).isEmpty();
		assertThat(this.hub.lookup("nested-7/child")).isPresent();
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void processThatWaitsForItselfIsToldSo(boolean returned) {
		CompletableFuture<String> call = this.hub.call("asking-0", new Ask(List.of("asking-0"), returned));
		assertThat(call).failsWithin(Duration.ofSeconds(5))
			.withThrowableThat()
			.withCauseInstanceOf(CallTimeoutException.class)
			.withMessageContaining("needs the process itself");
		assertThat(this.hub.<String>call("asking-0", new Ask(List.of(), returned)).join())
			.isEqualTo("asking-0 is free");
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void processesThatWaitForEachOtherAreToldSo(boolean returned) {
		CompletableFuture<String> call = this.hub.call("asking-0",
				new Ask(List.of("asking-1", "asking-2", "asking-0"), returned));
		assertThat(call).failsWithin(Duration.ofSeconds(5))
			.withThrowableThat()
			.withMessageContaining("needs the process itself");
	}

	@Test
	void processThatWaitsForOneWhichWaitsForItsStartIsToldSo() {
		CompletableFuture<StartResult> started = this.hub.start(ProcessSpec.of("nested-calls-parent", "nested"))
			.toCompletionStage()
			.toCompletableFuture();
		assertThat(started).succeedsWithin(Duration.ofSeconds(10));
		assertThat(started.join().errors()).singleElement().asString().contains("needs the process itself");
	}

	/**
	 * Tells a process to ask the first one, which is to ask those that come after it.
	 *
	 * @param ids the processes
	 * @param returned whether each returns the answer as a promise, rather than waiting
	 */
	record Ask(List<String> ids, boolean returned) implements java.io.Serializable {

		private static final long serialVersionUID = 1L;

	}

	@HubProcess("asking")
	static class Asking implements ProcessLifecycle {

		private final ProcessHubOperations hub;

		private transient String id = "";

		Asking(ProcessHubOperations hub) {
			this.hub = hub;
		}

		@Override
		public void started(ProcessContext context) {
			this.id = context.id();
		}

		@OnMessage
		CompletableFuture<String> ask(Ask ask) {
			if (ask.ids().isEmpty()) {
				return CompletableFuture.completedFuture(this.id + " is free");
			}
			CompletableFuture<String> answer = this.hub.call(ask.ids().get(0),
					new Ask(List.copyOf(ask.ids().subList(1, ask.ids().size())), ask.returned()));
			return ask.returned() ? answer.thenApply(String::trim) : CompletableFuture.completedFuture(answer.join());
		}

	}

	@HubProcess("nested")
	static class Nested implements ProcessLifecycle {

		private final ProcessHubOperations hub;

		Nested(ProcessHubOperations hub) {
			this.hub = hub;
		}

		@Override
		public void started(ProcessContext context) {
			String id = context.id();
			if (!id.endsWith("/child")) {
				this.hub.start(ProcessSpec.of(id + "/child", "nested")).join().orThrow();
			}
			else if (id.startsWith("nested-calls-parent")) {
				this.hub.call(id.substring(0, id.indexOf('/')), "message").join();
			}
		}

	}

}
