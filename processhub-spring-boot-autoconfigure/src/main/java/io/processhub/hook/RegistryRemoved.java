/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.hook;

/**
 * Published when a process is removed from this node's registry, because it has ended or
 * was passivated.
 *
 * @param hub the id of the hub
 * @param processId the process id
 * @since 0.1.0
 */
public record RegistryRemoved(String hub, String processId) implements HookPayload {
}
