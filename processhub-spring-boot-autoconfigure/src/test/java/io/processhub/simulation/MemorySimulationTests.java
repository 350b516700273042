/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.simulation;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The courses of {@link SimulationTests} on nodes that are short of memory, for some
 * {@link Seeds}.
 */
@Tag("simulation")
@Tag("slow")
class MemorySimulationTests {

	@BeforeAll
	static void keepQuiet() {
		SimulationTests.keepQuiet();
	}

	@AfterAll
	static void speakAgain() {
		SimulationTests.speakAgain();
	}

	@Test
	void invariantsHoldWhileProcessesAreEvicted() {
		SimulationCheck.assertInvariants("invariantsHoldWhileProcessesAreEvicted", new MemoryPlan(), 3);
	}

	@Test
	void missingBudgetIsFound() {
		PlantedBugTests.assertFound("I7", new MemoryPlan() {

			@Override
			long limit() {
				return Long.MAX_VALUE;
			}

		});
	}

}
