/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.work;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import io.processhub.test.ManualTime;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link ReserveThreads}, through a {@link WorkerPool}.
 */
@Timeout(60)
class ReserveThreadsTests {

	private static final int THREADS = 8;

	private final ManualTime scheduler = new ManualTime();

	private final WorkerPool pool = new WorkerPool(THREADS, "worker-", this.scheduler, () -> {
	});

	private final CompletableFuture<Void> provider = new CompletableFuture<>();

	@AfterEach
	void stop() {
		this.provider.complete(null);
		this.pool.shutdownNow();
	}

	@Test
	void otherGroupsRunWhileOneBlocksAllThreads() {
		AtomicInteger orders = block("order", 100);
		awaitWhileTimePasses(() -> orders.get() == THREADS);
		AtomicInteger done = new AtomicInteger();
		this.pool.execute(GroupedTask.of("cart", done::incrementAndGet));
		this.pool.execute(done::incrementAndGet);
		awaitWhileTimePasses(() -> done.get() == 2);
		// Once the saturation is known, a task does not wait for the clock
		this.pool.execute(GroupedTask.of("cart", done::incrementAndGet));
		Awaitility.await().until(() -> done.get() == 3);
		assertThat(orders).hasValue(THREADS);
	}

	@Test
	void burstForSleepingThreadsIsNoticedWithoutAFurtherTask() {
		for (int round = 0; round < 20; round++) {
			List<Thread> threads = new CopyOnWriteArrayList<>();
			WorkerPool idle = new WorkerPool(THREADS, "idle-", this.scheduler,
					() -> threads.add(Thread.currentThread()));
			try {
				IntStream.range(0, THREADS).forEach((index) -> idle.execute(Thread::yield));
				awaitWhileTimePasses(() -> threads.size() == THREADS
						&& threads.stream().allMatch((thread) -> LockSupport.getBlocker(thread) != null));
				pass();
				Runnable order = GroupedTask.of("order", this.provider::join);
				CompletableFuture<Void> done = new CompletableFuture<>();
				Runnable cart = GroupedTask.of("cart", () -> done.complete(null));
				IntStream.range(0, THREADS).forEach((index) -> idle.execute(order));
				idle.execute(cart);
				awaitWhileTimePasses(done::isDone);
			}
			finally {
				idle.shutdownNow();
			}
		}
	}

	@Test
	void eachBlockedGroupTakesOnlyItsOwnReserve() {
		AtomicInteger orders = block("order", 100);
		awaitWhileTimePasses(() -> orders.get() == THREADS);
		AtomicInteger refunds = block("refund", 100);
		AtomicInteger done = new AtomicInteger();
		awaitWhileTimePasses(() -> refunds.get() == THREADS / 4);
		this.pool.execute(GroupedTask.of("cart", done::incrementAndGet));
		awaitWhileTimePasses(() -> done.get() == 1);
		assertThat(refunds).hasValue(THREADS / 4);
		this.provider.complete(null);
		awaitWhileTimePasses(() -> orders.get() == 100 && refunds.get() == 100);
	}

	@Test
	void everyTaskRunsOnceWhileTheSaturationComesAndGoes() {
		int tasks = 5000;
		AtomicInteger[] runs = Stream.generate(AtomicInteger::new).limit(tasks).toArray(AtomicInteger[]::new);
		List<String> groups = List.of("a", "b", "c");
		for (int i = 0; i < tasks; i++) {
			AtomicInteger run = runs[i];
			long nanos = (i % 3 == 0) ? 200_000 : 0;
			this.pool.execute(GroupedTask.of(groups.get(i % 3), () -> {
				LockSupport.parkNanos(nanos);
				run.incrementAndGet();
			}));
			if (i % 20 == 0) {
				pass();
			}
		}
		awaitWhileTimePasses(() -> this.pool.getQueue().isEmpty() && Stream.of(runs).allMatch((run) -> run.get() > 0));
		assertThat(runs).allMatch((run) -> run.get() == 1);
	}

	private AtomicInteger block(String group, int tasks) {
		AtomicInteger begun = new AtomicInteger();
		for (int i = 0; i < tasks; i++) {
			this.pool.execute(GroupedTask.of(group, () -> {
				begun.incrementAndGet();
				this.provider.join();
			}));
		}
		return begun;
	}

	private void awaitWhileTimePasses(BooleanSupplier condition) {
		Awaitility.await().pollInterval(Duration.ofMillis(5)).until(() -> {
			pass();
			return condition.getAsBoolean();
		});
	}

	private void pass() {
		this.scheduler.advance(Duration.ofMillis(10), () -> {
		});
	}

}
