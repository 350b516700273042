/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub;

import org.jspecify.annotations.Nullable;

/**
 * Thrown when a call is rejected because of overload: either the mailbox of the process
 * is full, or a node has reached its memory limit for messages. The call has not been
 * handled.
 *
 * @since 0.1.0
 */
public class MailboxFullException extends ProcessHubException {

	private static final long serialVersionUID = 1L;

	/**
	 * Create a new {@code MailboxFullException}.
	 * @param hub the hub id
	 * @param processId the process id, or {@code null} if no single process is affected
	 * @param message the detail message, which describes the problem and its remedy
	 */
	public MailboxFullException(String hub, @Nullable String processId, String message) {
		super(hub, processId, message);
	}

	/**
	 * Create a new {@code MailboxFullException} with a cause.
	 * @param hub the hub id
	 * @param processId the process id, or {@code null} if no single process is affected
	 * @param message the detail message, which describes the problem and its remedy
	 * @param cause the cause, or {@code null} if there is none
	 */
	public MailboxFullException(String hub, @Nullable String processId, String message, @Nullable Throwable cause) {
		super(hub, processId, message, cause);
	}

}
