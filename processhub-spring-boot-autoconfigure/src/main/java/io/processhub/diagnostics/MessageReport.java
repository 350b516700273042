/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.diagnostics;

import org.jspecify.annotations.Nullable;

import io.processhub.MessageInfo;

/**
 * A durable message with the reason why it has not been handled.
 *
 * @param info the message
 * @param requester the process that made the request, if the message is a request or the
 * outcome of one
 * @param requestId the id of that request
 * @param status the category of the reason
 * @param reason the reason, as a sentence
 */
public record MessageReport(MessageInfo info, @Nullable String requester, @Nullable String requestId, Status status,
		String reason) {

	/**
	 * The categories of reasons. Their names are part of the JSON of the endpoint.
	 */
	public enum Status {

		WAITING, DELAYED, RETRYING, PAUSED, STUCK, DEAD

	}

}
