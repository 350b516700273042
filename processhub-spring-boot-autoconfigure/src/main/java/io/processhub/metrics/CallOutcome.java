/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.metrics;

import org.jspecify.annotations.Nullable;

import io.processhub.CallTimeoutException;
import io.processhub.IdempotencyKeyMismatchException;
import io.processhub.MessageHandlerException;
import io.processhub.MessageSerializationException;
import io.processhub.ProcessCallException;
import io.processhub.ProcessHubException;

/**
 * The outcome of a call, used as a tag value.
 */
enum CallOutcome {

	/**
	 * A reply was received.
	 */
	ANSWERED,

	/**
	 * The handler threw an exception, no handler matched, serialization failed, or the
	 * idempotency key belongs to another call.
	 */
	FAILED,

	/**
	 * No reply was received before the timeout.
	 */
	TIMEOUT,

	/**
	 * The call did not reach the process, because the process does not exist or was not
	 * available.
	 */
	UNAVAILABLE;

	static CallOutcome of(@Nullable ProcessHubException failure) {
		if (failure == null) {
			return ANSWERED;
		}
		if (failure instanceof CallTimeoutException) {
			return TIMEOUT;
		}
		boolean handled = failure instanceof ProcessCallException || failure instanceof MessageHandlerException
				|| failure instanceof MessageSerializationException
				|| failure instanceof IdempotencyKeyMismatchException;
		return handled ? FAILED : UNAVAILABLE;
	}

}
