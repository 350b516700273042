/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.move;

import java.time.Duration;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link MoveWindow}.
 */
class MoveWindowTests {

	private final MoveWindow window = new MoveWindow();

	@Test
	void doublesAfterAQuickBatchAndHalvesAfterASlowOne() {
		assertThat(IntStream.of(10, 10, 900, 900, 900, 10).map(this::move)).containsExactly(64, 128, 256, 128, 64, 64);
	}

	@Test
	void processesThatAlwaysStartSlowlyArePacedForHalfAMinute() {
		assertThat(IntStream.range(0, 33).map((second) -> move(1000))).endsWith(64, 64, 128, 256);
	}

	private int move(int millis) {
		int processes = this.window.admissible(10_000);
		this.window.begin(processes);
		this.window.end(processes, Duration.ofMillis(millis));
		return processes;
	}

}
