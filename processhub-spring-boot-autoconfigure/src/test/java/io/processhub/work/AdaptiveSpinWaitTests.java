/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.work;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link AdaptiveSpinWait}.
 */
class AdaptiveSpinWaitTests {

	private static final int LOOKS = 10;

	private static final long TIME_SLICE = 3_000_000;

	private final AdaptiveSpinWait lookout = new AdaptiveSpinWait(LOOKS, this::giveWay);

	private int looks;

	private long absence = 500;

	private long giveWay() {
		this.looks++;
		return this.absence;
	}

	@Test
	void waitEndsWithWhatIsAwaited() {
		this.lookout.await(() -> this.looks == 3);
		assertThat(this.looks).isEqualTo(3);
	}

	@Test
	void whatNeverComesInTimeIsSeldomLookedFor() {
		assertThat(looksIn(10 * AdaptiveSpinWait.TRIAL_INTERVAL, false)).isEqualTo(10 * LOOKS);
	}

	@Test
	void busyProcessorIsSeldomGivenAway() {
		looksIn(5000, true);
		this.absence = TIME_SLICE;
		assertThat(looksIn(10_000, true)).isLessThan(50);
	}

	@Test
	void trialFindsThatItPaysAgain() {
		looksIn(100, false);
		looksIn(AdaptiveSpinWait.TRIAL_INTERVAL, true);
		assertThat(looksIn(100, true)).isEqualTo(100);
	}

	@Test
	void singleDelayChangesNothing() {
		looksIn(5000, true);
		this.absence = TIME_SLICE;
		looksIn(1, true);
		this.absence = 500;
		looksIn(1, false);
		assertThat(looksIn(100, true)).isEqualTo(100);
	}

	private int looksIn(int waits, boolean arrived) {
		this.looks = 0;
		for (int i = 0; i < waits; i++) {
			this.lookout.await(() -> arrived);
		}
		return this.looks;
	}

}
