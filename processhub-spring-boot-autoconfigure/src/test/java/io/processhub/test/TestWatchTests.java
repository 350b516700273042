/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.test;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import io.processhub.testing.NewThreads;
import io.processhub.work.WorkerFuture;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link TestWatch}.
 */
class TestWatchTests {

	private final ManualTime time = new ManualTime();

	private final TaskTracker work = new TaskTracker();

	private final ExecutorService threads = Executors.newCachedThreadPool();

	private final CountDownLatch latch = new CountDownLatch(1);

	private final Answer answer = new Answer();

	@BeforeEach
	void schedule() {
		this.time.schedule(Duration.ofMillis(50), () -> this.answer.complete("in time"));
	}

	@AfterEach
	void end() {
		this.latch.countDown();
		this.threads.shutdown();
	}

	@Test
	void timeGoesOnWhileTheTestWaitsForAnAnswer() {
		TestWatch watch = new TestWatch(this.time, this.work, Duration.ofDays(1));
		watch.begin();
		assertThat(this.answer.thenApply(String::length).join()).isEqualTo(7);
		watch.end();
		assertThat(this.time.nanoTime()).isBetween(50_000_000L, 1_000_000_000L);
	}

	@Test
	void timeStandsStillWhileSomethingIsUnderWay() {
		hang();
		TestWatch watch = new TestWatch(this.time, this.work, Duration.ofDays(1));
		watch.begin();
		assertThatExceptionOfType(TimeoutException.class).isThrownBy(() -> this.answer.get(200, TimeUnit.MILLISECONDS));
		watch.end();
		assertThat(this.time.nanoTime()).isZero();
	}

	@Test
	void timeGoesOnWhenAHandlerHangs() {
		hang();
		TestWatch watch = new TestWatch(this.time, this.work, Duration.ofMillis(100));
		watch.begin();
		assertThat(this.answer.join()).isEqualTo("in time");
		watch.end();
	}

	@Test
	void testsThatWereQuickAreNotWatchedAnyMore() {
		NewThreads watchers = new NewThreads("processhub-test-watch"::equals);
		TestWatch watch = new TestWatch(this.time, this.work, Duration.ofDays(1));
		for (int i = 0; i < 10; i++) {
			watch.begin();
			watch.end();
		}
		watch.begin();
		watchers.awaitCount(1);
		watch.end();
	}

	private void hang() {
		this.work.track(this.threads).execute(() -> {
			try {
				this.latch.await();
			}
			catch (InterruptedException ex) {
				Thread.currentThread().interrupt();
			}
		});
	}

	private static final class Answer extends WorkerFuture<String> {

		Answer() {
			super(Runnable::run);
		}

	}

}
