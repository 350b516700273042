/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.simulation;

import io.processhub.annotation.Durability;

/**
 * A cluster with {@link Lamps}, whose nodes are all restarted once.
 */
class LampsPlan extends SimulationPlan {

	@Override
	Durability durability() {
		return Durability.STORE;
	}

	@Override
	boolean hasLamps() {
		return true;
	}

}
