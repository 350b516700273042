/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.test;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

import org.junit.jupiter.api.Test;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

import io.processhub.ProcessHubOperations;
import io.processhub.ProcessSpec;
import io.processhub.annotation.HubProcess;
import io.processhub.autoconfigure.ProcessHubAutoConfiguration;
import io.processhub.process.HubRunnable;
import io.processhub.process.ProcessContext;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that a hub of the test kit runs application code in the same place as a hub in
 * production.
 */
class ParityWithProductionTests {

	private final ApplicationContextRunner runner = new ApplicationContextRunner().withConfiguration(
			AutoConfigurations.of(ProcessHubAutoConfiguration.class, ProcessHubTestAutoConfiguration.class));

	@Test
	void defaultMethodRunsInTheProcessOnlyIfTheProcessOverridesIt() {
		this.runner.withUserConfiguration(DiscountedPrices.class).run((context) -> {
			ProcessHubOperations hub = context.getBean(ProcessHubOperations.class);
			hub.start(ProcessSpec.of("p", "prices")).join();
			Prices prices = hub.client(Prices.class, "p");
			assertThat(prices.discount()).isEqualTo(10);
			assertThat(prices.threadId()).isEqualTo(Thread.currentThread().threadId());
		});
	}

	@Test
	void backgroundProcessRunsOnAPlatformThreadIfVirtualThreadsAreEnabled() {
		CompletableFuture<Thread> thread = new CompletableFuture<>();
		this.runner.withPropertyValues("spring.threads.virtual.enabled=true")
			.withBean(CompletableFuture.class, () -> thread)
			.withUserConfiguration(Poller.class)
			.run((context) -> {
				context.getBean(ProcessHubOperations.class).start(ProcessSpec.of("p", "poller")).join();
				assertThat(thread.get(30, TimeUnit.SECONDS).isVirtual()).isFalse();
			});
	}

	interface Prices {

		default int discount() {
			return 0;
		}

		default long threadId() {
			return Thread.currentThread().threadId();
		}

	}

	@HubProcess("prices")
	static class DiscountedPrices implements Prices {

		@Override
		public int discount() {
			return 10;
		}

	}

	@HubProcess("poller")
	static class Poller implements HubRunnable {

		private final CompletableFuture<Thread> thread;

		Poller(CompletableFuture<Thread> thread) {
			this.thread = thread;
		}

		@Override
		public void run(ProcessContext context) throws InterruptedException {
			this.thread.complete(Thread.currentThread());
			new CountDownLatch(1).await();
		}

	}

}
