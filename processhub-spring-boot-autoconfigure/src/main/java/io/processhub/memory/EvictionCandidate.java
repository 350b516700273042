/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.memory;

/**
 * An active process that could be passivated to make room for others.
 *
 * @param id the id of the process
 * @param share the share of its type
 * @param size its estimated size in bytes
 * @param usedAt the time of its last use, on the monotonic clock
 * @param woken whether only reminders and durable messages have used it
 */
public record EvictionCandidate(String id, ProcessShare share, long size, long usedAt, boolean woken) {
}
