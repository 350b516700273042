/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.test;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.annotation.Import;
import org.springframework.test.context.ContextConfiguration;
import org.springframework.test.context.TestPropertySource;

import io.processhub.ProcessHubOperations;
import io.processhub.ProcessSpec;
import io.processhub.annotation.Durability;
import io.processhub.annotation.HubProcess;
import io.processhub.annotation.OnMessage;
import io.processhub.process.HandoverAware;
import io.processhub.process.ProcessContext;
import io.processhub.process.When;
import io.processhub.test.slice.SliceApplication;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for what has to happen in a {@link ProcessHubTest} although time stands still.
 */
@ProcessHubTest
@ContextConfiguration(classes = SliceApplication.class)
@Import({ StandingTimeTests.Diary.class, StandingTimeTests.Asking.class, StandingTimeTests.MeterProcess.class })
@TestPropertySource(properties = "processhub.store.type=jdbc")
class StandingTimeTests {

	@Autowired
	private ProcessHubOperations hub;

	@Autowired
	private ProcessHubTester tester;

	@Autowired
	private ManualTime time;

	@RepeatedTest(3)
	void callIsAnsweredAfterTheProcessHasStoppedItself() {
		this.hub.start(ProcessSpec.of("d", "diary")).join();
		this.hub.send("d", "stop");
		assertThat(this.hub.<List<String>>call("d", "read").join()).isEmpty();
	}

	@RepeatedTest(3)
	void callIsAnsweredAfterACrash() {
		this.hub.start(ProcessSpec.of("d", "diary"), ProcessSpec.of("a", "asking")).join();
		for (int i = 0; i < 5; i++) {
			this.hub.send("d", "crash");
			assertThat(this.hub.<Integer>call("a", "d").thenApply((size) -> size + 1).join()).isOne();
		}
	}

	@Test
	void subscriptionIsOpenedAfterACrash() throws Exception {
		CompletableFuture<Integer> first = new CompletableFuture<>();
		crashedMeter().readings().subscribe(first::complete, first::completeExceptionally);
		assertThat(first.get(10, TimeUnit.SECONDS)).isEqualTo(7);
	}

	@Test
	void monoCompletesAfterACrash() {
		assertThat(crashedMeter().reading().block(Duration.ofSeconds(10))).isEqualTo(7);
	}

	@Test
	void timeStandsStillWhileAStreamIsOpen() {
		Meter meter = this.hub.client(Meter.class, "meter-1");
		Disposable subscription = meter.readings().subscribe();
		this.time.advance(Duration.ofSeconds(1));
		long before = this.time.nanoTime();
		assertThat(Mono.never().take(Duration.ofMillis(100)).block()).isNull();
		assertThat(this.time.nanoTime()).isEqualTo(before);
		subscription.dispose();
	}

	private Meter crashedMeter() {
		this.hub.client(Meter.class, "meter-1").reading().block();
		this.hub.send("meter-1", "crash");
		this.tester.awaitQuiet();
		return this.hub.client(Meter.class, "meter-1");
	}

	@Test
	void reminderThatIsDueNowIsWaitedFor() {
		this.hub.start(ProcessSpec.of("d", "diary")).join();
		this.hub.call("d", Duration.ZERO).join();
		this.tester.awaitQuiet();
		assertThat(this.hub.<List<String>>call("d", "read").join()).containsExactly("reminded");
	}

	@Test
	void reminderThatWakesAProcessIsWaitedFor() {
		this.hub.call("diary-1", Duration.ofSeconds(5)).join();
		this.time.advance(Duration.ofSeconds(4));
		assertThat(this.hub.contains("diary-1")).isFalse();
		this.time.advance(Duration.ofSeconds(1));
		assertThat(this.tester.process("diary-1", Diary.class).lines).containsExactly("reminded");
	}

	@Test
	void remindersThatWakeManyProcessesAreWaitedFor() {
		List<String> ids = IntStream.range(0, 100).mapToObj((i) -> "diary-many-" + i).toList();
		ids.forEach((id) -> this.hub.call(id, Duration.ofSeconds(5)).join());
		this.time.advance(Duration.ofSeconds(5));
		assertThat(ids)
			.allSatisfy((id) -> assertThat(this.tester.process(id, Diary.class).lines).containsExactly("reminded"));
	}

	@HubProcess(value = "diary", onDemand = "diary-*", idle = "1s", durable = Durability.STORE)
	static class Diary implements HandoverAware<List<String>> {

		private List<String> lines = new ArrayList<>();

		@OnMessage
		List<String> tell(String message, ProcessContext context) {
			switch (message) {
				case "stop" -> context.stop();
				case "crash" -> throw new IllegalStateException("Told to crash");
				case "read" -> {
				}
				default -> this.lines.add(message);
			}
			return this.lines;
		}

		@OnMessage
		void remind(Duration delay, ProcessContext context) {
			context.remind("r", When.in(delay), "reminded");
		}

		@Override
		public List<String> handoverState() {
			return this.lines;
		}

		@Override
		public void restoreState(List<String> state) {
			this.lines = state;
		}

	}

	interface Meter {

		Mono<Integer> reading();

		Flux<Integer> readings();

	}

	@HubProcess(value = "meter", onDemand = "meter-*")
	static class MeterProcess implements Meter {

		@OnMessage
		void crash(String message) {
			throw new IllegalStateException("Told to crash");
		}

		@Override
		public Mono<Integer> reading() {
			return Mono.just(7);
		}

		@Override
		public Flux<Integer> readings() {
			return Flux.just(7).concatWith(Flux.never());
		}

	}

	@HubProcess("asking")
	static class Asking {

		private final ProcessHubOperations hub;

		Asking(ProcessHubOperations hub) {
			this.hub = hub;
		}

		@OnMessage
		int ask(String id) {
			return this.hub.<List<String>>call(id, "read").join().size();
		}

	}

}
