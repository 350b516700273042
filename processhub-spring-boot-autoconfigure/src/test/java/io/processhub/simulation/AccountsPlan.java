/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.simulation;

import io.processhub.annotation.Durability;

/**
 * A cluster with {@link Accounts}, whose nodes are all restarted once.
 */
class AccountsPlan extends SimulationPlan {

	@Override
	Durability durability() {
		return Durability.STORE;
	}

	@Override
	boolean hasAccounts() {
		return true;
	}

}
