/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.work;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import io.processhub.test.ManualTime;
import io.processhub.testing.QueueingExecutor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Tests for {@link VirtualWorkerPool}. A queue stands in for the carrier threads, so that
 * the tests decide when a carrier is available.
 */
class VirtualWorkerPoolTests {

	private static final Duration TIMEOUT = Duration.ofSeconds(30);

	private final QueueingExecutor carriers = new QueueingExecutor();

	private final ManualTime time = new ManualTime();

	private final CompletableFuture<Void> release = new CompletableFuture<>();

	private final VirtualWorkerPool pool = new VirtualWorkerPool(this.carriers, WorkerThreads.platform("test-"), 2,
			this.time, () -> {
			});

	@AfterEach
	void close() {
		this.release.complete(null);
		this.pool.shutdown(ExecutorService::shutdownNow);
	}

	@Test
	void tasksStayOnVirtualThreadsWhileCarriersAreAvailable() {
		for (int round = 0; round < 2; round++) {
			CompletableFuture<Thread> thread = submit("cart");
			this.time.advance(Duration.ofSeconds(1), this.carriers::runAll);
			assertThat(thread).isCompletedWithValue(Thread.currentThread());
		}
	}

	@Test
	void taskThatWaitsForACarrierRunsOnceOnAPlatformThreadOfItsGroup() {
		block("report", 10);
		AtomicInteger runs = new AtomicInteger();
		this.pool.execute(GroupedTask.of("cart", runs::incrementAndGet));
		starve();
		await().atMost(TIMEOUT).until(() -> runs.get() == 1);
		this.release.complete(null);
		this.carriers.runAll();
		assertThat(runs).hasValue(1);
	}

	@Test
	void starvationIsDetectedAlthoughNoTaskWaits() {
		submit("report");
		this.carriers.runAll();
		starve();
		assertThat(submit("report")).succeedsWithin(TIMEOUT);
	}

	@Test
	void groupWhosePlatformThreadsAreBlockedContinuesOnVirtualThreads() {
		submit("cart");
		starve();
		block("report", 2);
		CompletableFuture<Thread> thread = submit("report");
		this.carriers.runAll();
		assertThat(thread).isCompletedWithValue(Thread.currentThread());
	}

	private void starve() {
		this.time.advance(VirtualWorkerPool.CHECK_INTERVAL.multipliedBy(2));
	}

	private void block(String group, int tasks) {
		IntStream.range(0, tasks).forEach((index) -> this.pool.execute(GroupedTask.of(group, this.release::join)));
	}

	private CompletableFuture<Thread> submit(String group) {
		return CompletableFuture.supplyAsync(Thread::currentThread, GroupedTask.executor(group, this.pool));
	}

}
