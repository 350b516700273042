/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.hook;

/**
 * Published when the hub stops on this node, before it hands over its processes and
 * leaves.
 *
 * @param hub the id of the hub
 * @param processes the number of instances that are running on this node
 * @since 0.1.0
 */
public record CoordinatorShutdown(String hub, int processes) implements HookPayload {
}
