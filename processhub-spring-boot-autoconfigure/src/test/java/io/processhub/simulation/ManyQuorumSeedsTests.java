/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.simulation;

import org.junit.jupiter.api.Tag;

/**
 * The same as {@link QuorumSimulationTests}, with more seeds.
 */
@Tag("extended")
@Tag("slow")
class ManyQuorumSeedsTests extends QuorumSimulationTests {

	@Override
	int seeds() {
		return 25;
	}

}
