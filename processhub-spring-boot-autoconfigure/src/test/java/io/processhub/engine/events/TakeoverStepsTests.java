/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.events;

import org.junit.jupiter.api.Test;

import io.processhub.engine.events.TakeoverSteps.Step;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link TakeoverSteps}.
 */
class TakeoverStepsTests {

	private static final long MILLISECOND = 1_000_000;

	private final TakeoverSteps steps = new TakeoverSteps();

	@Test
	void eachStepHasItsFirstAndLastTime() {
		this.steps.note(Step.CLAIMED, 107 * MILLISECOND);
		this.steps.note(Step.ASSIGNED, 130 * MILLISECOND);
		this.steps.note(Step.RUNNING, 140 * MILLISECOND);
		this.steps.note(Step.CLAIMED, 105 * MILLISECOND);
		this.steps.note(Step.ASSIGNED, 130 * MILLISECOND + 1);
		this.steps.note(Step.RUNNING, 195 * MILLISECOND);
		assertThat(this.steps.text(100 * MILLISECOND))
			.isEqualTo(" (claimed after 5 to 7 ms, assigned after 30 ms, running after 40 to 95 ms)");
	}

	@Test
	void nothingIsSaidUntilProcessesRun() {
		this.steps.note(Step.CLAIMED, 0);
		assertThat(this.steps.text(0)).isEmpty();
	}

}
