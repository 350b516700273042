/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.simulation;

import java.util.concurrent.CompletionStage;

/**
 * A {@link WorkflowsPlan} that also has {@link HungTasks}.
 */
class DeletionsPlan extends WorkflowsPlan {

	CompletionStage<Boolean> delete(SimulatedMember member, long id) {
		return member.hub().dropMessage(id);
	}

}
