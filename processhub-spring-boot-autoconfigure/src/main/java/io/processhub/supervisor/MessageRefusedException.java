/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor;

/**
 * Thrown into a handler that has exceeded a limit. The message fails and its changes are
 * discarded, even if the handler catches this exception.
 */
final class MessageRefusedException extends IllegalStateException {

	MessageRefusedException(String message) {
		super(message);
	}

}
