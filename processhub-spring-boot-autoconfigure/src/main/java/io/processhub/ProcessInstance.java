/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub;

/**
 * One instance of a process, as recorded in the local registry.
 *
 * @param node the node to which the instance is assigned
 * @param role the role of the instance among the replicas
 * @param epoch the fencing token of the assignment, which increases each time the process
 * is activated on a node
 * @param state the run state of the instance
 * @param restarts the number of restarts after a crash
 * @since 0.1.0
 */
public record ProcessInstance(HubNode node, ProcessRole role, long epoch, ProcessState state, int restarts) {
}
