/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.simulation;

/**
 * A {@link WorkflowsPlan} that also has {@link ChildWorkflows}.
 */
class ChildWorkflowsPlan extends WorkflowsPlan {

}
