/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.test;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;

import org.awaitility.Awaitility;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.annotation.Import;
import org.springframework.test.context.ContextConfiguration;
import org.springframework.test.context.TestPropertySource;

import io.processhub.ProcessHubOperations;
import io.processhub.ProcessSpec;
import io.processhub.SendOptions;
import io.processhub.annotation.Durability;
import io.processhub.annotation.HubProcess;
import io.processhub.annotation.OnMessage;
import io.processhub.core.ProcessHubTemplate;
import io.processhub.hook.CoordinatorShutdown;
import io.processhub.process.HandoverAware;
import io.processhub.test.slice.SliceApplication;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for processes that are {@link Durability#STORE} in a {@link ProcessHubTest}.
 */
@ProcessHubTest
@ContextConfiguration(classes = SliceApplication.class)
@Import({ StoredProcessesInTestsTests.Total.class, StoredProcessesInTestsTests.Sleeper.class,
		StoredProcessesInTestsTests.Waiter.class })
@TestPropertySource(properties = "processhub.store.type=jdbc")
class StoredProcessesInTestsTests {

	@Autowired
	private ProcessHubOperations hub;

	@Autowired
	private ProcessHubTester tester;

	@RepeatedTest(2)
	void stateSurvivesAKilledNodeButNotTheTest() {
		TestHubNode second = this.tester.startNode("second");
		for (int i = 0; i < 20; i++) {
			this.hub.start(ProcessSpec.of("total-" + i, "total")).join().orThrow();
			assertThat(this.hub.<Long>call("total-" + i, 5L).join()).isEqualTo(5);
		}
		second.kill();
		for (int i = 0; i < 20; i++) {
			assertThat(this.hub.<Long>call("total-" + i, 1L).join()).isEqualTo(6);
		}
	}

	@Test
	void killedNodeActivatesNoProcess(@Autowired ManualTime time) {
		TestHubNode second = this.tester.startNode("second");
		this.hub.call("sleeper-1", 5L).join();
		time.advance(Duration.ofSeconds(10));
		AtomicInteger activated = new AtomicInteger(-1);
		ProcessHubTemplate killed = second.operations();
		// The hook runs after the removal of the node, and delays the stop of its hub
		killed.registerHook(CoordinatorShutdown.class, "slow", (event) -> {
			Thread.sleep(100);
			killed.send("sleeper-1", 1L, SendOptions.durable());
			Thread.sleep(300);
			activated.set(killed.size());
		});
		second.kill();
		time.advance(Duration.ofSeconds(2));
		assertThat(activated).hasValue(0);
		assertThat(this.hub.<Long>call("sleeper-1", 1L).join()).isEqualTo(7);
	}

	@RepeatedTest(2)
	void stateOfAProcessThatSleepsDoesNotSurviveTheTest(@Autowired ManualTime time) {
		assertThat(this.hub.<Long>call("sleeper-1", 5L).join()).isEqualTo(5);
		time.advance(Duration.ofSeconds(10));
		assertThat(this.hub.size()).isZero();
	}

	@Test
	void passivatedProcessIsInspectedWithoutBeingActivated(@Autowired ManualTime time) {
		this.hub.call("sleeper-1", 5L).join();
		time.advance(Duration.ofSeconds(10));
		assertThat(this.tester.process("sleeper-1", Sleeper.class).handoverState()).isEqualTo(5);
		assertThat(this.hub.size()).isZero();
	}

	@Test
	void resetDoesNotWaitInRealTimeForAnIncompleteFuture() {
		CompletableFuture<Object> reply = this.hub.call("waiter", "never");
		Awaitility.await().ignoreExceptions().until(() -> this.tester.process("waiter", Waiter.class).called);
		assertThat(CompletableFuture.runAsync(this.tester::reset)).succeedsWithin(Duration.ofMinutes(1));
		assertThat(reply).isCompletedExceptionally();
	}

	@HubProcess(value = "waiter", durable = Durability.STORE, onDemand = "waiter", shutdownTimeout = "70s")
	static class Waiter extends Total {

		private volatile boolean called;

		@OnMessage
		CompletableFuture<String> await(String text) {
			this.called = true;
			return new CompletableFuture<>();
		}

	}

	@HubProcess(value = "sleeper", durable = Durability.STORE, onDemand = "sleeper-*", idle = "1s")
	static class Sleeper extends Total {

	}

	@HubProcess(value = "total", durable = Durability.STORE)
	static class Total implements HandoverAware<Long> {

		private long sum;

		@OnMessage
		long add(Long value) {
			this.sum += value;
			return this.sum;
		}

		@Override
		public Long handoverState() {
			return this.sum;
		}

		@Override
		public void restoreState(Long state) {
			this.sum = state;
		}

	}

}
