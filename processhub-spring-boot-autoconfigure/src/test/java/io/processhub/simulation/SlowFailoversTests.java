/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.simulation;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that {@link SlowFailovers} excuses a timeout only under the documented
 * conditions.
 */
class SlowFailoversTests {

	private final SlowFailovers failovers = new SlowFailovers();

	@Test
	void joinOnASlowNetworkExcusesOnlyEarlierCallsToTheLostProcess() {
		this.failovers.crashed("lost", 100);
		this.failovers.nodeJoined(2000, 100);
		assertThat(this.failovers.wasInterruptedSince("lost", 2000)).isTrue();
		assertThat(this.failovers.wasInterruptedSince("lost", 2001)).isFalse();
		assertThat(this.failovers.wasInterruptedSince("other", 2000)).isFalse();
	}

	@Test
	void joinOnAFasterNetworkExcusesNothing() {
		this.failovers.crashed("lost", 100);
		this.failovers.nodeJoined(2000, 99);
		assertThat(this.failovers.wasInterruptedSince("lost", 0)).isFalse();
	}

	@Test
	void crashOnAFasterNetworkExcusesNothing() {
		this.failovers.crashed("lost", 99);
		this.failovers.nodeJoined(2000, 100);
		assertThat(this.failovers.wasInterruptedSince("lost", 0)).isFalse();
	}

	@Test
	void joinAfterTheFailoverExcusesNothing() {
		this.failovers.crashed("lost", 100);
		this.failovers.ended("lost");
		this.failovers.nodeJoined(2000, 100);
		assertThat(this.failovers.wasInterruptedSince("lost", 0)).isFalse();
	}

}
