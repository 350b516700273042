/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure.threads;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import io.processhub.work.InterruptPolicy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for tasks that are still running when the {@link HubExecutors} are closed.
 */
@ExtendWith(OutputCaptureExtension.class)
class ClosedExecutorsTests {

	private final SystemHubScheduler scheduler = new SystemHubScheduler();

	private final HubExecutors executors = HubExecutors.platformThreads(1, this.scheduler, InterruptPolicy.ALWAYS);

	@AfterEach
	void close() {
		this.scheduler.close();
	}

	@Test
	void timerThatSubmitsToAClosedExecutorIsNotWarnedOf(CapturedOutput output) {
		this.executors.close();
		CompletableFuture<Void> done = new CompletableFuture<>();
		this.scheduler.schedule(Duration.ZERO, this::submit);
		this.scheduler.schedule(Duration.ZERO, () -> done.complete(null));
		done.join();
		assertThat(output).doesNotContain("A scheduled task of a hub failed");
		assertThatExceptionOfType(RejectedExecutionException.class).isThrownBy(this::submit);
	}

	@Test
	void backgroundTaskThatSubmitsToAClosedExecutorEndsWithoutAnUncaughtException() throws InterruptedException {
		CompletableFuture<Thread> thread = new CompletableFuture<>();
		CompletableFuture<Throwable> uncaught = new CompletableFuture<>();
		this.executors.background().execute(() -> {
			Thread.currentThread().setUncaughtExceptionHandler((failed, ex) -> uncaught.complete(ex));
			thread.complete(Thread.currentThread());
			this.executors.close();
			submit();
		});
		thread.join().join();
		assertThat(uncaught).isNotDone();
	}

	private void submit() {
		this.executors.background().execute(() -> {
		});
	}

}
