/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.hook;

/**
 * Published when this node starts or finishes moving or taking over processes.
 *
 * @param hub the id of the hub
 * @param locked {@code true} if the work has started, {@code false} if it has finished
 * @since 0.1.0
 */
public record LockStateUpdated(String hub, boolean locked) implements HookPayload {
}
