/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store;

/**
 * The entry of a process in the store, without its state.
 *
 * @param id the process id
 * @param incarnation distinguishes the process from others with the same id
 * @param epoch the epoch (fencing token) under which a node last took ownership of the
 * process
 * @param node the name of the node that the process last ran on
 * @param spec the spec of the process, as JSON
 * @since 0.1.0
 */
public record StoredProcess(String id, long incarnation, long epoch, String node, byte[] spec) {
}
