/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.simulation;

import org.junit.jupiter.api.Tag;

/**
 * The same as {@link SimulationTests}, with more seeds.
 */
@Tag("extended")
@Tag("slow")
class ManySeedsTests extends SimulationTests {

	@Override
	int seeds() {
		return 150;
	}

}
