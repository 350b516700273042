/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.diagnostics;

import java.time.Duration;
import java.time.Instant;

import org.jspecify.annotations.Nullable;

/**
 * An open request of a process, without its content. The requests of a large fan-out
 * share one summary, which has no id and no recipient.
 *
 * @param id the id of the request
 * @param name the class name of the request, without the package
 * @param recipient the id of the receiving process or task queue
 * @param sentAt when the request was made
 * @param age the time since the request was made
 * @param timeoutReported whether the requester has handled a failure with an unknown
 * outcome
 * @param message the durable message of the request or of its outcome, or {@code null} if
 * none was found
 */
public record RequestSummary(String id, String name, String recipient, Instant sentAt, Duration age,
		boolean timeoutReported, @Nullable MessageReport message) {

	public RequestSummary(String id, String name, String recipient, Instant sentAt, Duration age,
			boolean timeoutReported) {
		this(id, name, recipient, sentAt, age, timeoutReported, null);
	}

	public RequestSummary withMessage(@Nullable MessageReport message) {
		return new RequestSummary(this.id, this.name, this.recipient, this.sentAt, this.age, this.timeoutReported,
				message);
	}

}
