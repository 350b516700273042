/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store;

import org.jspecify.annotations.Nullable;

/**
 * A request to take ownership of a process that is about to run on a node.
 *
 * @param id the process id
 * @param slot the directory slot of the id, which is used to read processes in bulk
 * @param incarnation distinguishes the process from others with the same id that were
 * started before or after it
 * @param epoch the epoch that the process runs under
 * @param node the name of the node
 * @param spec the spec of the process, as JSON
 * @param cause the reason why the process is about to run
 * @param copy the last save that the cluster has kept as a backup because the store did
 * not respond, or {@code null} if there is none. It replaces the state of the entry
 * unless the entry has a later one, or the copy {@linkplain StateSave#isAheadOf is ahead
 * of} the entry
 * @since 0.1.0
 */
public record TakeRequest(String id, int slot, long incarnation, long epoch, String node, byte[] spec, TakeCause cause,
		@Nullable StateSave copy) {

	/**
	 * Create a request without a {@linkplain #copy() backup copy}, so that the process
	 * continues with the state in the store.
	 * @param id the process id
	 * @param slot the directory slot of the id
	 * @param incarnation distinguishes the process from others with the same id
	 * @param epoch the epoch that the process runs under
	 * @param node the name of the node
	 * @param spec the spec of the process, as JSON
	 * @param cause the reason why the process is about to run
	 */
	public TakeRequest(String id, int slot, long incarnation, long epoch, String node, byte[] spec, TakeCause cause) {
		this(id, slot, incarnation, epoch, node, spec, cause, null);
	}

}
