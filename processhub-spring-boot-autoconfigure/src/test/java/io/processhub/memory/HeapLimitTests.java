/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.memory;

import java.time.Duration;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link HeapLimit}.
 */
class HeapLimitTests {

	private static final long USED = 100_000;

	private static final int MANY = 100;

	private HeapGauge.Reading reading = new HeapGauge.Reading(1000, 0, 0);

	private final HeapLimit limit = new HeapLimit(() -> this.reading);

	private long now;

	@Test
	void garbageDoesNotLowerTheLimit() {
		read(100, 100, 0);
		assertThat(read(990, 300, MANY)).isEqualTo(Long.MAX_VALUE);
	}

	@Test
	void fullHeapLowersTheLimitBelowTheUsage() {
		read(100, 100, 0);
		assertThat(read(900, 900, MANY)).isBetween(USED * 9 / 10, USED - 1);
	}

	@Test
	void heapThatWasFullWithoutProcessesDoesNotLowerTheLimitUntilItGrows() {
		read(900, 0, 0);
		assertThat(read(910, 910, MANY)).isEqualTo(Long.MAX_VALUE);
		assertThat(read(960, 960, MANY)).isLessThan(USED);
	}

	@Test
	void garbageAtTheStartIsNotMistakenForTheHeapOfTheApplication() {
		read(900, 0, 0);
		read(200, 200, MANY);
		assertThat(read(900, 900, MANY)).isLessThan(USED);
	}

	@Test
	void oneCollectionLowersTheLimitOnlyOnce() {
		read(100, 100, 0);
		long lowered = read(900, 900, MANY);
		this.limit.update(this.now + Duration.ofSeconds(5).toNanos(), USED / 2, MANY);
		assertThat(this.limit.get()).isEqualTo(lowered);
	}

	@Test
	void collectionThatFindsRoomLiftsTheLimit() {
		read(100, 100, 0);
		read(900, 900, MANY);
		assertThat(read(800, 800, MANY)).isBetween(USED, 2 * USED);
		assertThat(read(500, 500, MANY)).isEqualTo(Long.MAX_VALUE);
	}

	@Test
	void limitRisesWhileNoCollectionConfirmsIt() {
		read(100, 100, 0);
		read(900, 900, MANY);
		this.now += Duration.ofMinutes(2).toNanos();
		assertThat(read(900, 900, MANY)).isGreaterThan(2 * USED);
	}

	@Test
	void fewProcessesAreNeverLimited() {
		read(100, 100, 0);
		assertThat(read(990, 990, 5)).isEqualTo(Long.MAX_VALUE);
	}

	private long read(long occupied, long live, int processes) {
		this.reading = new HeapGauge.Reading(1000, occupied, live);
		this.now += Duration.ofSeconds(1).toNanos();
		this.limit.update(this.now, USED, processes);
		return this.limit.get();
	}

}
