/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.simulation;

import org.junit.jupiter.api.Tag;

/**
 * The same as {@link StrategySimulationTests}, with more seeds.
 */
@Tag("extended")
@Tag("slow")
class ManyStrategySeedsTests extends StrategySimulationTests {

	@Override
	int seeds() {
		return 6;
	}

}
