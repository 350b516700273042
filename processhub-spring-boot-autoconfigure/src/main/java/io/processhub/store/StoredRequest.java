/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store;

import java.time.Instant;

import org.jspecify.annotations.Nullable;

/**
 * A request whose final outcome the requester has not handled yet.
 *
 * @param id the random id of the request
 * @param requester the id of the process that has made the request
 * @param name the name from the options of the request, or {@code null}
 * @param type the class name of the request, without the package
 * @param recipient the id of the receiving process or task queue
 * @param status the progress of the request
 * @param cancellation the cancellation that has yet to be applied, if any
 * @param failureReported whether the requester has handled a failure that a reply may
 * follow
 * @param sentAt when the request was made
 * @param deadline when the request times out, or {@code null} if it has no timeout or the
 * timeout has been dealt with
 * @param dueAt when the request has to be {@linkplain RequestStore#resolveRequests
 * resolved}, or {@code null} if nothing is scheduled
 * @param body the request as JSON, if its recipient has removed its message without a
 * reply
 * @since 0.1.0
 */
public record StoredRequest(String id, String requester, @Nullable String name, String type, String recipient,
		Status status, @Nullable Cancellation cancellation, boolean failureReported, Instant sentAt,
		@Nullable Instant deadline, @Nullable Instant dueAt, byte @Nullable [] body) {

	/**
	 * The due time of a request that is to be resolved at once, regardless of any clock.
	 */
	public static final Instant IMMEDIATELY = Instant.EPOCH;

	/**
	 * The progress of a request. The names are stored.
	 */
	public enum Status {

		/**
		 * The request has been queued for its recipient. A request without options keeps
		 * this status through its attempts.
		 */
		SENT,

		/**
		 * An attempt has been admitted.
		 */
		BEGUN,

		/**
		 * The handler has committed a checkpoint, which has removed the message.
		 */
		CHECKPOINTED,

		/**
		 * The recipient has handled the request, and its result will be the reply.
		 */
		AWAITING_RESULT,

		/**
		 * The handler has ended after a checkpoint, and may not have replied.
		 */
		HANDLER_LOST,

		/**
		 * The recipient has been deleted while the request waited for its result.
		 */
		RECIPIENT_DELETED,

		/**
		 * The final outcome is known to be in the queue of the requester.
		 */
		ENDED

	}

	/**
	 * The reasons for a cancellation. The names are stored.
	 */
	public enum Cancellation {

		/**
		 * The requester has cancelled the request, and expects an outcome.
		 */
		REQUESTED,

		/**
		 * The requester has been deleted. A new process with its id must not see the
		 * request.
		 */
		REQUESTER_DELETED

	}

}
