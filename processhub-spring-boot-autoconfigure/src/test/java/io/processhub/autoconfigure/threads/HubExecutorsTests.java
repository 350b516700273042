/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure.threads;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;

import io.processhub.test.ManualTime;
import io.processhub.work.GroupedTask;
import io.processhub.work.InterruptPolicy;
import io.processhub.work.WorkerThreads;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Tests for {@link HubExecutors}.
 */
class HubExecutorsTests {

	@Test
	void noRequestToTheStoreOutlivesThem() throws InterruptedException {
		HubExecutors executors = HubExecutors.platformThreads(1, new ManualTime(), InterruptPolicy.ALWAYS);
		CountDownLatch begun = new CountDownLatch(1);
		AtomicBoolean ended = new AtomicBoolean();
		executors.store().execute(() -> {
			begun.countDown();
			try {
				new CountDownLatch(1).await();
			}
			catch (InterruptedException ex) {
				// As a driver that finishes what it does
				new CompletableFuture<>().completeOnTimeout("done", 20, TimeUnit.MILLISECONDS).join();
				ended.set(true);
			}
		});
		begun.await();
		executors.close();
		assertThat(ended).isTrue();
	}

	@Test
	void computingTasksAndBackgroundProcessesLeaveTheCarriersFree() {
		try (HubExecutors executors = HubExecutors.virtualThreads(1, new ManualTime(), InterruptPolicy.ALWAYS)) {
			Executor application = (task) -> WorkerThreads.virtual("request-").newThread(task).start();
			assertThatRunsWhileComputing(application, executors.tasks());
			assertThatRunsWhileComputing(application, (loop) -> executors.userThreads().newThread(loop).start());
		}
	}

	@Test
	void handlersAndCallbacksRunWhileAnotherTypeComputesOnAllCarriers() {
		try (SystemHubScheduler scheduler = new SystemHubScheduler();
				HubExecutors executors = HubExecutors.virtualThreads(1, scheduler, InterruptPolicy.ALWAYS)) {
			Executor report = GroupedTask.executor("report", executors.workers("hub"));
			assertThatRunsWhileComputing(
					(task) -> executors.workers("hub").execute(() -> executors.continuations("hub").execute(task)),
					report);
		}
	}

	private static void assertThatRunsWhileComputing(Executor unrelated, Executor computing) {
		int carriers = Runtime.getRuntime().availableProcessors();
		AtomicInteger running = new AtomicInteger();
		AtomicBoolean over = new AtomicBoolean();
		try {
			IntStream.range(0, carriers).forEach((index) -> computing.execute(() -> {
				running.incrementAndGet();
				while (!over.get()) {
					Thread.onSpinWait();
				}
			}));
			await().until(() -> running.get() == carriers);
			assertThat(CompletableFuture.supplyAsync(() -> "done", unrelated)).succeedsWithin(Duration.ofSeconds(30));
		}
		finally {
			over.set(true);
		}
	}

}
