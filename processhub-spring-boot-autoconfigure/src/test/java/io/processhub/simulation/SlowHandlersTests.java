/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.simulation;

import java.util.ArrayList;
import java.util.List;

import org.junit.jupiter.api.Test;

import io.processhub.annotation.Durability;
import io.processhub.simulation.Action.Kind;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link SlowHandlers}.
 */
class SlowHandlersTests {

	private final SlowHandlers handlers = new SlowHandlers();

	@Test
	void callThatTimesOutBehindSlowHandlersIsNoViolation() {
		List<Action> actions = new ArrayList<>();
		actions.add(new Action(0, Kind.SLOW_HANDLERS, 380, 0, 6000));
		for (int i = 0; i < 15; i++) {
			actions.add(new Action(1, Kind.CALL, i, 0, 1));
		}
		SimulationRun.Result result = SimulationRun.of(new Course(1, 3, 1, actions),
				QuorumPlan.staticQuorum(Durability.CLUSTER, 3));
		assertThat(result.failure()).isNull();
	}

	@Test
	void processIsSaturatedIfItWasIdleForLessThanASecond() {
		this.handlers.record("p0", "n1", 0, 1000, 3000);
		this.handlers.record("p0", "n1", 0, 3900, 6300);
		assertThat(this.handlers.wasSaturated("p0", 1000, 6000)).isTrue();
		assertThat(this.handlers.wasSaturated("p0", 800, 5800)).isFalse();
		assertThat(this.handlers.wasSaturated("p1", 1000, 6000)).isFalse();
	}

	@Test
	void waitCountsOnlyWhileSlowHandlersUseUpTheConcurrencyLimitOfTheNode() {
		this.handlers.record("p0", "n1", 2, 1000, 2000);
		this.handlers.record("p1", "n2", 2, 1000, 2000);
		this.handlers.record("p2", "n1", 2, 2000, 6000);
		this.handlers.record("p3", "n1", 2, 2000, 6000);
		this.handlers.record("p4", "n2", 2, 2000, 6000);
		this.handlers.record("p5", "n2", 2, 2000, 4000);
		assertThat(this.handlers.wasSaturated("p0", 1000, 6000)).isTrue();
		assertThat(this.handlers.wasSaturated("p1", 1000, 6000)).isFalse();
		assertThat(this.handlers.wasSaturated("p6", 1000, 6000)).isFalse();
	}

	@Test
	void timeOutsideOfTheCallDoesNotCount() {
		this.handlers.record("p0", "n1", 0, 0, 3000);
		this.handlers.record("p0", "n1", 0, 5000, 9000);
		assertThat(this.handlers.wasSaturated("p0", 1000, 6000)).isFalse();
	}

	@Test
	void concurrentHandlersOfReplicasCountOnce() {
		this.handlers.record("p0", "n1", 0, 1000, 3500);
		this.handlers.record("p0", "n2", 0, 1000, 3500);
		assertThat(this.handlers.wasSaturated("p0", 1000, 6000)).isFalse();
	}

	@Test
	void earlyTimeoutOfAnIdleProcessIsNotExplained() {
		assertThat(this.handlers.wasSaturated("p0", 1000, 1500)).isFalse();
	}

}
