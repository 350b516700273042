/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor.persistence;

/**
 * Identifies the directory's assignment of a process to the node on which an instance
 * runs.
 *
 * @param epoch the epoch, which is the fencing token
 * @param token the token of the request that made the assignment, or 0 if it is unknown
 * @param replica the replica number, 0 for the first instance
 */
public record Assignment(long epoch, long token, int replica) {
}
