/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor.persistence;

/**
 * Statistics of the snapshots that this node has written for a process.
 *
 * @param saves the number of snapshots
 * @param size the size of the last one in bytes
 * @param at the reading of the monotonic clock when the last one was acknowledged
 */
public record SaveStatistics(long saves, int size, long at) {

}
