/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.util.Assert;
import org.springframework.util.function.ThrowingConsumer;

import io.processhub.ProcessHubOperations;
import io.processhub.ProcessSpec;
import io.processhub.RestartPolicy;
import io.processhub.annotation.Durability;
import io.processhub.annotation.HubProcess;
import io.processhub.annotation.OnMessage;
import io.processhub.annotation.ProcessState;
import io.processhub.autoconfigure.store.ProcessStoreAutoConfiguration;
import io.processhub.process.HubRunnable;
import io.processhub.process.ProcessContext;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;
import static org.awaitility.Awaitility.await;

/**
 * Tests for what processes with default attributes keep, in an application that has only
 * a {@code DataSource}.
 */
@Tag("integration")
class SafeDefaultsTests {

	private final BlockingQueue<String> events = new LinkedBlockingQueue<>();

	private final ApplicationContextRunner runner = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(DataSourceAutoConfiguration.class, ProcessStoreAutoConfiguration.class,
				ProcessHubAutoConfiguration.class))
		.withPropertyValues("processhub.cluster.discovery=none", "processhub.warm-up=false",
				"processhub.cluster.deserialization.allowed-packages=io.processhub.autoconfigure",
				"spring.datasource.url=jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1")
		.withBean(Events.class, () -> this.events::add)
		.withUserConfiguration(Counter.class, Alarm.class, Poller.class, Fragile.class);

	@Test
	void acknowledgedChangeSurvivesARestartAndARejectedOneDoesNot() {
		run((hub) -> {
			assertThat(hub.call("counter-1", 5).join()).isEqualTo(5);
			assertThatException().isThrownBy(hub.call("counter-1", -9)::join).withMessageContaining("Negative");
		});
		run((hub) -> assertThat(hub.call("counter-1", 1).join()).isEqualTo(6));
	}

	@Test
	void reminderAndArgumentOfATypeWithoutStateSurviveARestart() {
		run((hub) -> {
			hub.start(ProcessSpec.of("alarm", "alarm", new Tone("bell"))).join();
			hub.call("alarm", Duration.ofDays(1)).join();
		});
		run((hub) -> await().ignoreExceptions()
			.untilAsserted(() -> assertThat(hub.call("alarm", "describe").join()).isEqualTo("bell [ring]")));
	}

	@Test
	void callThatChangesNothingInATypeWithoutStateSavesNothing() {
		run((hub) -> {
			hub.start(ProcessSpec.of("alarm", "alarm", new Tone("bell"))).join();
			hub.call("alarm", Duration.ofDays(1)).join();
			long saves = hub.stateInfo("alarm").join().orElseThrow().saves();
			IntStream.range(0, 100)
				.mapToObj((i) -> hub.call("alarm", "describe"))
				.toList()
				.forEach((reply) -> reply.join());
			assertThat(hub.stateInfo("alarm").join().orElseThrow().saves()).isEqualTo(saves);
		});
	}

	@Test
	void backgroundProcessIsSavedWhenTheLastNodeStops() {
		run((hub) -> {
			hub.start(ProcessSpec.of("poller", "poller", Long.MAX_VALUE)).join();
			assertThat(nextEvent()).isEqualTo("run 1");
		});
		run((hub) -> assertThat(nextEvent()).isEqualTo("run 2"));
	}

	@Test
	void backgroundProcessIsSavedWhenItsLoopReturns() {
		run((hub) -> {
			hub.start(ProcessSpec.of("poller", "poller", 0L)).join();
			assertThat(List.of(nextEvent(), nextEvent(), nextEvent())).containsExactly("run 1", "run 2", "run 3");
		});
	}

	@Test
	void failedOneWayMessageCrashesAProcessInMemoryAndKeepsEarlierChanges() {
		run((hub) -> {
			for (int i = 0; i < 50; i++) {
				hub.send("fragile-1", 1);
			}
			hub.send("fragile-1", -99);
			assertThat(hub.call("fragile-1", 0).join()).isEqualTo(50);
			await()
				.untilAsserted(() -> assertThat(hub.lookup("fragile-1").orElseThrow().instance().restarts()).isOne());
		});
	}

	@Test
	void failedOneWayMessageEndsATemporaryProcessInMemory() {
		run((hub) -> {
			hub.start(ProcessSpec.of("once", "fragile").withRestart(RestartPolicy.TEMPORARY)).join();
			hub.send("once", -1);
			await().untilAsserted(() -> assertThat(hub.lookup("once")).isEmpty());
		});
	}

	private void run(ThrowingConsumer<ProcessHubOperations> test) {
		this.runner.run((context) -> test.acceptWithException(context.getBean(ProcessHubOperations.class)));
	}

	private String nextEvent() throws InterruptedException {
		return Objects.requireNonNull(this.events.poll(30, TimeUnit.SECONDS));
	}

	interface Events {

		void add(String event);

	}

	record Tone(String name) {
	}

	@HubProcess(value = "counter", onDemand = "counter-*")
	static class Counter {

		@ProcessState
		private int value;

		@OnMessage
		int add(Integer amount) {
			this.value += amount;
			Assert.state(this.value >= 0, "Negative");
			return this.value;
		}

	}

	@HubProcess(value = "fragile", onDemand = "fragile-*", durable = Durability.CLUSTER)
	static class Fragile extends Counter {

	}

	@HubProcess("alarm")
	static class Alarm {

		@OnMessage
		void set(Duration delay, ProcessContext context) {
			context.remind("ring", delay, "describe");
		}

		@OnMessage
		String describe(String question, ProcessContext context) {
			return context.argument(Tone.class).name() + " " + context.reminders().keySet();
		}

	}

	@HubProcess("poller")
	static class Poller implements HubRunnable {

		private final Events events;

		@ProcessState
		private int runs;

		Poller(Events events) {
			this.events = events;
		}

		@Override
		public void run(ProcessContext context) throws InterruptedException {
			this.events.add("run " + ++this.runs);
			Thread.sleep(context.argument(Long.class));
		}

	}

}
