/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.test;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;

import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.publisher.Flux;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.AutoConfigurationPackage;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.test.context.ContextConfiguration;

import io.processhub.ProcessHubOperations;
import io.processhub.ProcessSpec;
import io.processhub.SendOptions;
import io.processhub.annotation.Durability;
import io.processhub.annotation.HubProcess;
import io.processhub.annotation.OnMessage;
import io.processhub.annotation.ProcessState;
import io.processhub.process.ProcessContext;
import io.processhub.process.When;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

/**
 * Tests that {@link ManualTime} skips idle time, and that processes do not notice.
 */
@ProcessHubTest(properties = { "processhub.store.type=jdbc",
		"processhub.hubs.default.partition-tolerance.strategy=majority-quorum" })
@ContextConfiguration(classes = IdleTimeTests.Application.class)
@ExtendWith(OutputCaptureExtension.class)
@Timeout(60)
class IdleTimeTests {

	private static final Duration YEAR = Duration.ofDays(365);

	@Autowired
	private ProcessHubOperations hub;

	@Autowired
	private ProcessHubTester tester;

	@Autowired
	private ManualTime time;

	@ParameterizedTest
	@ValueSource(ints = { 1, 3 })
	void yearRunsLessThanAMinuteOfHousekeeping(int nodes, CapturedOutput output) {
		for (int i = 1; i < nodes; i++) {
			this.tester.startNode("node-" + i);
		}
		this.hub.start(ProcessSpec.of("log", "log")).join();
		Log log = this.hub.client(Log.class, "log");
		log.remind(YEAR.multipliedBy(2));
		long start = this.time.nanoTime();
		long housekeepingStart = this.time.housekeeping().nanoTime();
		int logged = output.length();
		this.time.advance(YEAR);
		assertThat(Duration.ofNanos(this.time.nanoTime() - start)).isEqualTo(YEAR);
		assertThat(Duration.ofNanos(this.time.housekeeping().nanoTime() - housekeepingStart))
			.isLessThan(Duration.ofMinutes(1));
		assertThat(log.times()).isEmpty();
		assertThat(output.toString().substring(logged)).doesNotContain("WARN", "pause");
	}

	@Test
	void timersFireOnTime() {
		this.hub.start(ProcessSpec.of("log", "log")).join();
		Log log = this.hub.client(Log.class, "log");
		Instant start = this.time.clock().instant();
		log.repeat(Duration.ofDays(30));
		this.time.advance(YEAR);
		assertThat(log.times())
			.isEqualTo(IntStream.rangeClosed(1, 12).mapToObj((i) -> start.plus(Duration.ofDays(30L * i))).toList());
	}

	@Test
	void remindersActivateAPassivatedProcessOnTime() {
		Log log = this.hub.client(Log.class, "log-1");
		Instant start = this.time.clock().instant();
		log.remind(Duration.ofDays(30));
		this.time.advance(YEAR);
		assertThat(this.hub.contains("log-1")).isFalse();
		List<Instant> times = log.times();
		assertThat(times).hasSize(12);
		for (int i = 1; i <= times.size(); i++) {
			assertThat(times.get(i - 1)).isCloseTo(start.plus(Duration.ofDays(30L * i)),
					within(Duration.ofMillis(1100)));
		}
	}

	@Test
	void passivationEndsTimersOnTime() {
		Log log = this.hub.client(Log.class, "log-1");
		log.repeat(Duration.ofMinutes(4));
		this.time.advance(YEAR);
		assertThat(log.times()).as("ticks within the idle time of 15 minutes").hasSize(3);
	}

	@Test
	void delayedMessageIsDeliveredOnTime() {
		Instant due = this.time.clock().instant().plus(Duration.ofDays(100));
		this.hub.send("log-1", "note", SendOptions.durable().at(due)).join();
		this.time.advance(YEAR);
		assertThat(this.hub.client(Log.class, "log-1").times()).singleElement(InstanceOfAssertFactories.INSTANT)
			.isCloseTo(due, within(Duration.ofMillis(1100)));
	}

	@Test
	void streamStaysOpen() {
		TestHubNode second = this.tester.startNode("second");
		List<String> items = new CopyOnWriteArrayList<>();
		second.operations().client(Log.class, "log-1").opened().subscribe(items::add, (error) -> items.add("error"));
		// Offset the heartbeats of the next subscriber from the lease checks
		this.time.advance(Duration.ofMillis(2500));
		this.hub.client(Log.class, "log-1").opened().subscribe(items::add, (error) -> items.add("error"));
		this.hub.client(Log.class, "log-1").repeat(Duration.ofDays(7));
		this.time.advance(YEAR);
		assertThat(items).containsExactly("opened", "opened");
	}

	interface Log {

		void remind(Duration period);

		void repeat(Duration period);

		List<Instant> times();

		Flux<String> opened();

	}

	@HubProcess(value = "log", onDemand = "log-*", idle = "15m", durable = Durability.STORE)
	static class LogProcess implements Log {

		@ProcessState
		private final List<Instant> times = new ArrayList<>();

		private final ProcessContext context;

		private final ManualTime time;

		LogProcess(ProcessContext context, ManualTime time) {
			this.context = context;
			this.time = time;
		}

		@OnMessage
		void note(String message) {
			this.times.add(this.time.clock().instant());
		}

		@Override
		public void remind(Duration period) {
			this.context.remind("note", When.every(period), "note");
		}

		@Override
		public void repeat(Duration period) {
			this.context.scheduleAtFixedRate(period, period, "note");
		}

		@Override
		public List<Instant> times() {
			return List.copyOf(this.times);
		}

		@Override
		public Flux<String> opened() {
			return Flux.just("opened").concatWith(Flux.never());
		}

	}

	@Configuration(proxyBeanMethods = false)
	@AutoConfigurationPackage
	@Import(LogProcess.class)
	static class Application {

	}

}
