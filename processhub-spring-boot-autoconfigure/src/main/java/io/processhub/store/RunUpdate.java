/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store;

/**
 * A new {@link RunRecord} for a message that has been read.
 *
 * @param id the message id
 * @param stamp the {@linkplain StoredMessage#stamp() stamp} of the message, or 0 for any
 * @param record the new record
 * @since 0.1.0
 */
public record RunUpdate(long id, long stamp, RunRecord record) {
}
