/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub;

import java.time.Duration;

/**
 * Information about the saved state of a process, which is the state that survives the
 * loss of its node.
 *
 * @param saves the number of times that the current node of the process has saved the
 * state
 * @param size the size of the state in bytes
 * @param age the time since the last save. An old save is still current if the state has
 * not changed
 * @since 0.1.0
 */
public record StateInfo(long saves, int size, Duration age) {
}
