/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure.warmup;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

import io.processhub.test.ManualTime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;

/**
 * Tests for {@link WarmUp}.
 */
class WarmUpTests {

	private final ManualTime time = new ManualTime();

	private final CompletableFuture<Thread> running = new CompletableFuture<>();

	private final WarmUp warmUp = new WarmUp(this.time, this::isClustered, this::runUntilInterrupted);

	private boolean clustered;

	private int checks;

	@Test
	void waitsForReadinessAndASecondNodeAndEndsWithTheApplication() throws Exception {
		this.time.advance(Duration.ofSeconds(2));
		assertThat(this.checks).isZero();
		this.warmUp.onApplicationEvent(mock());
		this.time.advance(Duration.ofSeconds(2));
		assertThat(this.running).isNotDone();
		this.clustered = true;
		this.time.advance(Duration.ofSeconds(2));
		Thread thread = this.running.get(30, TimeUnit.SECONDS);
		this.warmUp.close();
		Awaitility.await().until(() -> !thread.isAlive());
	}

	@Test
	void stopsPollingWhenClosed() {
		this.warmUp.onApplicationEvent(mock());
		this.warmUp.close();
		this.time.advance(Duration.ofSeconds(5));
		assertThat(this.checks).isOne();
	}

	private boolean isClustered() {
		this.checks++;
		return this.clustered;
	}

	private void runUntilInterrupted() {
		this.running.complete(Thread.currentThread());
		while (!Thread.currentThread().isInterrupted()) {
			LockSupport.park();
		}
	}

}
