/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.hook;

import io.processhub.HubNode;

/**
 * Published when another node is about to leave the hub and no longer accepts processes.
 * Also published for a node that was lost, in which case {@link PostClusterLeave} follows
 * immediately.
 *
 * @param hub the id of the hub
 * @param node the leaving node
 * @since 0.1.0
 */
public record PreClusterLeave(String hub, HubNode node) implements HookPayload {
}
