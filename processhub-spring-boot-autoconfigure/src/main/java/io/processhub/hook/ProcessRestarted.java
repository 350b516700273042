/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.hook;

/**
 * Published when a process on this node was restarted after a crash or, if it is
 * permanent, after a normal exit. The new instance has the same process id and epoch.
 *
 * @param hub the id of the hub
 * @param processId the process id
 * @param epoch the epoch (fencing token) of the process's assignment to this node
 * @param restarts the number of restarts so far
 * @since 0.1.0
 */
public record ProcessRestarted(String hub, String processId, long epoch, int restarts) implements HookPayload {
}
