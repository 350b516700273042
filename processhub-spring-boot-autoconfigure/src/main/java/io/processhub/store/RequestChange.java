/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store;

import java.time.Instant;

import org.jspecify.annotations.Nullable;

/**
 * A change to a {@link StoredRequest} that a process commits with its state. Except for
 * {@link Open}, a change has no effect if the store does not have the request.
 *
 * @since 0.1.0
 */
public sealed interface RequestChange extends MessageChange {

	/**
	 * Return the id of the request.
	 * @return the id
	 */
	String requestId();

	/**
	 * The requester has made a request. Adds it as {@code SENT}, and due at its deadline.
	 *
	 * @param requestId the id of the request
	 * @param requester the id of the requester
	 * @param name the name from the options of the request, or {@code null}
	 * @param type the class name of the request, with at most 255 characters
	 * @param recipient the id of the receiving process or task queue
	 * @param sentAt when the request was made
	 * @param deadline when the request times out, or {@code null}
	 */
	record Open(String requestId, String requester, @Nullable String name, String type, String recipient,
			Instant sentAt, @Nullable Instant deadline) implements RequestChange {

	}

	/**
	 * The requester has cancelled a request. Sets the cancellation to {@code REQUESTED},
	 * and makes the request due {@linkplain StoredRequest#IMMEDIATELY immediately}.
	 *
	 * @param requestId the id of the request
	 */
	record Cancel(String requestId) implements RequestChange {

	}

	/**
	 * The requester has handled a failure that a reply may follow.
	 *
	 * @param requestId the id of the request
	 */
	record ReportFailure(String requestId) implements RequestChange {

	}

	/**
	 * The requester has handled the final outcome. Deletes the request.
	 *
	 * @param requestId the id of the request
	 */
	record Close(String requestId) implements RequestChange {

	}

	/**
	 * The recipient has removed the message of a request without a reply. Sets the status
	 * and the body.
	 *
	 * @param requestId the id of the request
	 * @param body the body of the message
	 * @param overdueAt the time by which a handler that has committed a checkpoint should
	 * have replied, or {@code null} if the request waits for the result of the recipient.
	 * The request becomes due at this time, unless it is due earlier
	 */
	record Accept(String requestId, byte[] body, @Nullable Instant overdueAt) implements RequestChange {

		/**
		 * Return the new status of the request.
		 * @return the status
		 */
		public StoredRequest.Status status() {
			return (this.overdueAt != null) ? StoredRequest.Status.CHECKPOINTED : StoredRequest.Status.AWAITING_RESULT;
		}

	}

}
