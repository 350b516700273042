/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.messages;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;

import org.junit.jupiter.api.Test;

import io.processhub.HubNode;
import io.processhub.engine.support.HubContext;
import io.processhub.test.ManualTime;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link ResultPoller}.
 */
class ResultPollerTests {

	private final ManualTime time = new ManualTime();

	private final long began = this.time.nanoTime();

	private final List<Long> readSeconds = new ArrayList<>();

	private boolean awaited = true;

	private final ResultPoller poller = new ResultPoller(
			new HubContext("hub", new HubNode("1", "m1"), Map.of(), Duration.ZERO, this.time, Runnable::run,
					new Random(1)),
			() -> this.awaited,
			() -> this.readSeconds.add(Duration.ofNanos(this.time.nanoTime() - this.began).toSeconds()));

	@Test
	void nothingIsReadUntilANodeIsLost() {
		this.poller.scheduleIfNeeded();
		advance(1000);
		assertThat(this.readSeconds).isEmpty();
	}

	@Test
	void intervalGrowsToFiveMinutesAfterALoss() {
		this.poller.onNodeLost();
		advance(1000);
		assertThat(this.readSeconds).containsExactly(5L, 10L, 20L, 40L, 80L, 160L, 320L, 620L, 920L);
	}

	@Test
	void furtherLossReplacesTheScheduledRead() {
		this.poller.onNodeLost();
		advance(22);
		this.poller.onNodeLost();
		advance(22);
		assertThat(this.readSeconds).containsExactly(5L, 10L, 20L, 27L, 32L, 42L);
	}

	@Test
	void pollingBeginsWithTheFirstCallerAndEndsAfterTheLast() {
		this.awaited = false;
		this.poller.onNodeLost();
		advance(30);
		this.awaited = true;
		this.poller.scheduleIfNeeded();
		advance(10);
		this.poller.scheduleIfNeeded();
		this.awaited = false;
		advance(1000);
		assertThat(this.readSeconds).containsExactly(60L);
	}

	private void advance(int seconds) {
		for (int i = 0; i < seconds; i++) {
			this.time.advance(Duration.ofSeconds(1));
		}
	}

}
