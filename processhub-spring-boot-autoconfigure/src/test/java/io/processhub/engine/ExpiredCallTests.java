/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import io.processhub.ProcessHubOperations;
import io.processhub.engine.LoadedCluster.Hang;
import io.processhub.engine.LoadedCluster.Work;
import io.processhub.observation.HubMonitor;
import io.processhub.observation.ProcessMonitor;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that no handler works for a caller that has gone.
 */
@Tag("integration")
class ExpiredCallTests {

	private final LoadedCluster loaded = new LoadedCluster(0);

	private final TestCluster cluster = this.loaded.cluster;

	private final AtomicInteger expired = new AtomicInteger();

	private Member one;

	private Member other;

	@BeforeEach
	void join() {
		this.cluster.monitor = new HubMonitor() {

			@Override
			public ProcessMonitor processes(String type) {
				return new ProcessMonitor() {

					@Override
					public void expired() {
						ExpiredCallTests.this.expired.incrementAndGet();
					}

				};
			}

		};
		this.one = this.cluster.join("one");
		this.other = this.cluster.join("other");
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void expiredCallIsDroppedAndCountedButAMessageIsHandled(boolean local) {
		String id = this.loaded.start(this.one, 1).get(0);
		ProcessHubOperations hub = (local ? this.one : this.other).hub;
		hub.send(id, new Hang());
		CompletableFuture<Object> late = hub.call(id, "add");
		hub.send(id, "add");
		CompletableFuture<Long> patient = hub.call(id, "add", Long.class, Duration.ofMinutes(2));
		this.cluster.advance(Duration.ofMinutes(1));
		this.loaded.provider.complete("paid");
		assertThat(this.cluster.await(patient)).isEqualTo(2);
		assertThat(LoadedCluster.outcomes(List.of(late))).containsOnlyKeys("CallTimeoutException");
		assertThat(this.expired).hasValue(1);
	}

	@ParameterizedTest
	@CsvSource({ "true, 20", "false, 20", "false, 1000" })
	void goodputStaysAtTheCapacityUnderFiveTimesTheLoad(boolean local, int millis) {
		String id = this.loaded.start(this.one, 1).get(0);
		ProcessHubOperations hub = (local ? this.one : this.other).hub;
		int seconds = (millis < 100) ? 20 : 60;
		List<CompletableFuture<Object>> calls = new ArrayList<>();
		for (int i = 0; i < seconds * 5000 / millis; i++) {
			calls.add(hub.call(id, new Work(millis)));
			this.cluster.advance(Duration.ofMillis(millis / 5));
		}
		this.cluster.advance(Duration.ofSeconds(5));
		long replies = LoadedCluster.outcomes(calls).get("ok");
		assertThat(replies).isGreaterThanOrEqualTo(seconds * 950L / millis);
		assertThat(this.loaded.begun.size() - replies).as("handlers whose reply was late").isLessThanOrEqualTo(2);
		CompletableFuture<Object> next = hub.call(id, "get");
		this.cluster.advance(Duration.ofMillis(millis));
		assertThat(next).isCompleted();
	}

	@Test
	void burstThatJustFitsIntoTheTimeoutLosesNoCall() {
		String id = this.loaded.start(this.one, 1).get(0);
		List<CompletableFuture<Object>> calls = Stream.generate(() -> this.other.hub.call(id, new Work(100)))
			.limit(49)
			.toList();
		this.cluster.advance(Duration.ofSeconds(5));
		assertThat(LoadedCluster.outcomes(calls)).containsOnlyKeys("ok");
	}

	@Test
	void callWithATimeoutOfHoursDoesNotExpireEarlier() {
		String id = this.loaded.start(this.one, 1).get(0);
		this.other.hub.send(id, new Hang());
		CompletableFuture<Long> call = this.other.hub.call(id, "add", Long.class, Duration.ofHours(3));
		this.cluster.advance(Duration.ofMinutes(61));
		this.loaded.provider.complete("paid");
		assertThat(this.cluster.await(call)).isOne();
	}

}
