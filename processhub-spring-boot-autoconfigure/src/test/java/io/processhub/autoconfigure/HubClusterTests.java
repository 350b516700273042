/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;

import com.hazelcast.core.HazelcastInstance;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.boot.test.context.runner.ApplicationContextRunner;

import io.processhub.ProcessHubOperations;
import io.processhub.ProcessSpec;
import io.processhub.StartOptions;
import io.processhub.annotation.Durability;
import io.processhub.annotation.HubProcess;
import io.processhub.annotation.OnMessage;
import io.processhub.process.HandoverAware;
import io.processhub.process.ProcessContext;
import io.processhub.process.ProcessLifecycle;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for two applications that are one cluster, on loopback.
 */
@Tag("integration")
class HubClusterTests {

	private final LoopbackCluster cluster = new LoopbackCluster();

	@Test
	void stateMovesToTheOtherApplicationWhenOneStops() {
		List<ProcessSpec> specs = IntStream.range(0, 40)
			.mapToObj((i) -> ProcessSpec.of("counter-" + i, "counter"))
			.toList();
		application(0).run((staying) -> {
			ProcessHubOperations hub = staying.getBean(ProcessHubOperations.class);
			application(1).run((leaving) -> {
				Awaitility.await().atMost(Duration.ofSeconds(20)).until(() -> hub.nodes().size() == 2);
				hub.start(specs, StartOptions.defaults()).join();
				specs.forEach((spec) -> assertThat(hub.<Long>call(spec.id(), 5L).join()).isEqualTo(5));
				assertThat(leaving.getBean(ProcessHubOperations.class).localProcesses()).isNotEmpty();
			});
			assertThat(hub.nodes()).hasSize(1);
			specs.forEach((spec) -> assertThat(hub.<Long>call(spec.id(), 1L).join()).isEqualTo(6));
			assertThat(hub.localProcesses()).hasSize(specs.size());
		});
	}

	@Test
	void durableStateSurvivesALostApplication() {
		application(0).run((staying) -> {
			ProcessHubOperations hub = staying.getBean(ProcessHubOperations.class);
			application(1).run((lost) -> {
				Awaitility.await().atMost(Duration.ofSeconds(20)).until(() -> hub.nodes().size() == 2);
				hub.start(IntStream.range(0, 40).mapToObj((i) -> ProcessSpec.of("score-" + i, "score")).toList(),
						StartOptions.defaults())
					.join();
				String id = lost.getBean(ProcessHubOperations.class).localProcesses().iterator().next().id();
				assertThat(hub.<Long>call(id, 5L).join()).isEqualTo(5);
				awaitCopyOf(id);
				// What was copied before is safe when the next copy is made
				hub.call(id, 0L).join();
				awaitCopyOf(id);
				lost.getBean(HazelcastInstance.class).getLifecycleService().terminate();
				Awaitility.await().atMost(Duration.ofSeconds(20)).until(() -> hub.nodes().size() == 1);
				assertThat(hub.<Long>call(id, 1L).join()).isEqualTo(6);
			});
		});
	}

	@Test
	void nothingThatWasAnsweredIsLostWithAnApplication() {
		application(0).run((staying) -> {
			ProcessHubOperations hub = staying.getBean(ProcessHubOperations.class);
			application(1).run((lost) -> {
				Awaitility.await().atMost(Duration.ofSeconds(20)).until(() -> hub.nodes().size() == 2);
				List<ProcessSpec> specs = IntStream.range(0, 40)
					.mapToObj((i) -> ProcessSpec.of("account-" + i, "account"))
					.toList();
				hub.start(specs, StartOptions.defaults()).join();
				specs.forEach((spec) -> assertThat(hub.<Long>call(spec.id(), 5L).join()).isEqualTo(5));
				lost.getBean(HazelcastInstance.class).getLifecycleService().terminate();
				specs.forEach((spec) -> assertThat(hub.<Long>call(spec.id(), 1L).join()).isEqualTo(6));
			});
		});
	}

	private static void awaitCopyOf(String id) {
		int before = Score.copies.getOrDefault(id, 0);
		Awaitility.await().atMost(Duration.ofSeconds(20)).until(() -> Score.copies.getOrDefault(id, 0) > before);
	}

	private ApplicationContextRunner application(int index) {
		return this.cluster.application(index).withUserConfiguration(Counter.class, Score.class, Account.class);
	}

	@HubProcess("counter")
	static class Counter implements HandoverAware<Long> {

		private long value;

		@OnMessage
		long add(Long amount) {
			this.value += amount;
			return this.value;
		}

		@Override
		public Long handoverState() {
			return this.value;
		}

		@Override
		public void restoreState(Long state) {
			this.value = state;
		}

	}

	@HubProcess(value = "account", durable = Durability.CLUSTER)
	static class Account extends Counter {

	}

	@HubProcess(value = "score", durable = Durability.PERIODIC)
	static class Score extends Counter implements ProcessLifecycle {

		private static final Map<String, Integer> copies = new ConcurrentHashMap<>();

		private String id = "";

		@Override
		public void started(ProcessContext context) {
			this.id = context.id();
		}

		@Override
		public Long handoverState() {
			copies.merge(this.id, 1, Integer::sum);
			return super.handoverState();
		}

	}

}
