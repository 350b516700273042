/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub;

/**
 * Terminates a stream whose subscriber has fallen so far behind that its buffer
 * overflowed.
 *
 * @since 0.1.0
 * @see io.processhub.annotation.OnOverflow
 */
public class StreamOverflowException extends ProcessHubException {

	private static final long serialVersionUID = 1L;

	/**
	 * Create a new {@code StreamOverflowException}.
	 * @param hub the hub id
	 * @param processId the id of the process that the items came from
	 * @param message the detail message, which describes the problem and its remedy
	 */
	public StreamOverflowException(String hub, String processId, String message) {
		super(hub, processId, message);
	}

}
