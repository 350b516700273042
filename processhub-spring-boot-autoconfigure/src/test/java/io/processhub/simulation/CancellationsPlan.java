/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.simulation;

/**
 * A {@link WorkflowsPlan} whose requests have options, and are cancelled at random.
 */
class CancellationsPlan extends WorkflowsPlan {

	@Override
	boolean callsRequesters() {
		return true;
	}

}
