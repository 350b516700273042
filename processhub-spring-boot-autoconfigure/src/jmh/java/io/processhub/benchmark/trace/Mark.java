/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.benchmark.trace;

import java.io.Serializable;

/**
 * Something that has happened on a node.
 *
 * @param time when, by {@link System#nanoTime()}
 * @param thread the name of the thread
 * @param what the event
 */
public record Mark(long time, String thread, String what) implements Serializable {
}
