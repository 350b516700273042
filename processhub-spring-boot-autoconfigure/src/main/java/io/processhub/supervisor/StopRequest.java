/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor;

import org.jspecify.annotations.Nullable;

import io.processhub.StopReason;

/**
 * A request to stop a cell.
 *
 * @param reason the stop reason
 * @param batch the batch that enforces the shutdown timeout, or {@code null}
 * @param successor the cell that replaces this one and receives its messages, or
 * {@code null}
 * @param wasUp whether the instance was up when the stop was requested
 */
record StopRequest(StopReason reason, @Nullable StopBatch batch, @Nullable Cell successor, boolean wasUp) {

	/**
	 * The request for a fenced cell: another instance takes over the process, and the
	 * queued messages are forwarded to it.
	 */
	static final StopRequest FENCED = new StopRequest(StopReason.FENCED, null, null, false);

}
