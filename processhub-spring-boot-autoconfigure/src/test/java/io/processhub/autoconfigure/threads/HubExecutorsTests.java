/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure.threads;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

import org.junit.jupiter.api.Test;

import io.processhub.test.ManualTime;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link HubExecutors}.
 */
class HubExecutorsTests {

	@Test
	void noRequestToTheStoreOutlivesThem() throws InterruptedException {
		HubExecutors executors = HubExecutors.platformThreads(1, new ManualTime());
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

}
