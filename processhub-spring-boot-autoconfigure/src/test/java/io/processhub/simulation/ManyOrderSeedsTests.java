/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.simulation;

import org.junit.jupiter.api.Tag;

/**
 * The same as {@link OrderTests}, with more seeds.
 */
@Tag("extended")
@Tag("slow")
class ManyOrderSeedsTests extends OrderTests {

	@Override
	int seeds() {
		return 40;
	}

}
