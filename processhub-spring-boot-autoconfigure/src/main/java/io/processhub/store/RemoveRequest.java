/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store;

/**
 * A request to remove a process that has ended permanently.
 *
 * @param id the process id
 * @param incarnation distinguishes the process from others with the same id
 * @param epoch the epoch that the entry must have, or 0 for any. An epoch is given only
 * for a process that never ran, whose entry is deleted without leaving a tombstone
 * @param below the epoch below which an entry is removed even if it belongs to another
 * incarnation, or 0 to remove only the given incarnation. Such an entry can exist because
 * the other side of a network partition may have stored another process under the same id
 * @since 0.1.0
 */
public record RemoveRequest(String id, long incarnation, long epoch, long below) {
}
