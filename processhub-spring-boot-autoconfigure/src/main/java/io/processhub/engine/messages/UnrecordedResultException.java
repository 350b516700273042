/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.messages;

import org.jspecify.annotations.Nullable;

import io.processhub.store.EntryRefusedException;

/**
 * Thrown if a handler or a task has returned normally, but its reply or its messages
 * could not be stored. The work may have succeeded, so a requester sees the failure as an
 * unknown outcome.
 */
final class UnrecordedResultException extends IllegalStateException {

	UnrecordedResultException(String message, @Nullable Throwable cause) {
		super(message, cause);
	}

	/**
	 * Return whether the store has refused the reply, for which the work is not repeated.
	 */
	boolean isRefusedReply() {
		return getCause() instanceof EntryRefusedException;
	}

}
