/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store;

/**
 * A request for the waiting messages of one process, in the order of their ids.
 *
 * @param processId the process id
 * @param after the message id to begin after
 * @param limit the maximum number of messages
 * @since 0.1.0
 */
public record QueueRead(String processId, long after, int limit) {
}
