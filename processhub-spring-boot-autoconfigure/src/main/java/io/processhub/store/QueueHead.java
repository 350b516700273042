/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store;

/**
 * A process that has waiting messages.
 *
 * @param processId the process id
 * @param firstId the lowest id of these messages, or 0 if that id is unknown
 * @since 0.1.0
 */
public record QueueHead(String processId, long firstId) {
}
