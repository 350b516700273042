/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;

import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.test.context.ContextConfiguration;

import io.processhub.HubProcessSupervisor;
import io.processhub.ProcessHubOperations;
import io.processhub.ProcessSpec;
import io.processhub.annotation.HubProcess;
import io.processhub.annotation.OnMessage;
import io.processhub.annotation.ProcessState;
import io.processhub.test.ProcessHubTest;
import io.processhub.test.TestTime;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the {@link HubProcessSupervisor} beans.
 */
@ProcessHubTest(time = TestTime.SYSTEM,
		properties = { "processhub.hubs.orders.primary=true", "processhub.hubs.devices.call-timeout=10s" })
@ContextConfiguration(classes = HubProcessSupervisorBeanTests.Worker.class)
class HubProcessSupervisorBeanTests {

	@Autowired
	private HubProcessSupervisor supervisor;

	@Test
	void supervisorOfEachHubIsInjectedByItsQualifier(@Qualifier("orders") HubProcessSupervisor orders,
			@Qualifier("devices") HubProcessSupervisor devices) {
		assertThat(this.supervisor).isSameAs(orders);
		assertThat(orders.hubId()).isEqualTo("orders");
		assertThat(orders.types()).containsExactly("worker");
		assertThat(devices.hubId()).isEqualTo("devices");
		assertThat(devices.types()).isEmpty();
	}

	@Test
	void restartInterruptsAHungHandlerAndKeepsTheMessagesBehindIt(@Autowired ProcessHubOperations hub)
			throws InterruptedException {
		hub.start(ProcessSpec.of("worker-1", "worker").withShutdownTimeout(Duration.ofMillis(200))).join().orThrow();
		hub.call("worker-1", 1L).join();
		CompletableFuture<Object> hung = hub.call("worker-1", "hang");
		Worker.HANGING.await();
		CompletableFuture<Long> queued = hub.call("worker-1", 1L);
		assertThat(this.supervisor.restart("worker-1")).succeedsWithin(Duration.ofSeconds(10));
		assertThat(hung).failsWithin(Duration.ofSeconds(10));
		assertThat(queued).succeedsWithin(Duration.ofSeconds(10)).isEqualTo(2L);
	}

	@HubProcess("worker")
	static class Worker {

		static final CountDownLatch HANGING = new CountDownLatch(1);

		@ProcessState
		private long count;

		@OnMessage
		long add(Long amount) {
			this.count += amount;
			return this.count;
		}

		@OnMessage
		void hang(String message) throws InterruptedException {
			HANGING.countDown();
			new CountDownLatch(1).await();
		}

	}

}
