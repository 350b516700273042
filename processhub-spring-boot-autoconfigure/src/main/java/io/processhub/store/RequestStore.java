/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store;

import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;

import io.processhub.MessageInfo;
import io.processhub.store.MessageStore.Slice;

/**
 * The part of a {@link MessageStore} that holds the {@linkplain StoredRequest open
 * requests}. Processes add, change and delete requests with the {@link RequestChange}s of
 * their commits, and receive theirs in a {@link TakeResult}.
 * <p>
 * A commit that removes a process also changes its requests:
 * <ul>
 * <li>Those that it has made without a name are deleted.</li>
 * <li>Those that it has made with a name get the cancellation
 * {@code REQUESTER_DELETED}.</li>
 * <li>Those that are {@code AWAITING_RESULT} of it become {@code RECIPIENT_DELETED}.</li>
 * </ul>
 * In the last two cases, the request is due {@linkplain StoredRequest#IMMEDIATELY
 * immediately}.
 *
 * @since 0.1.0
 */
public interface RequestStore {

	/**
	 * Admit attempts of requests, and change the status of the requests to {@code BEGUN}.
	 * An attempt is refused if its message is not waiting, or if its request is locked or
	 * has a cancellation. A message whose request is not in the store is admitted,
	 * because it is a dead letter that has outlived its requester.
	 * @param hub the hub id
	 * @param requestIds the ids of the requests, by the ids of their messages
	 * @return the ids of the admitted messages
	 */
	Set<Long> beginRequests(String hub, Map<Long, String> requestIds);

	/**
	 * Resolve the requests that are due, earliest first, in one commit. Applying a
	 * resolution also clears the cancellation of the request. A request is left for a
	 * later call if it is locked, or if the message to delete is locked or has changed.
	 * @param hub the hub id
	 * @param now the current time
	 * @param limit the maximum number of requests
	 * @param resolver returns the resolution for a request and the messages that have its
	 * {@linkplain NewMessage#requestId() id}. The request must not change until the
	 * commit
	 * @return the resolutions that have been applied
	 */
	Slice<RequestResolution> resolveRequests(String hub, Instant now, int limit,
			BiFunction<StoredRequest, List<StoredMessage>, RequestResolution> resolver);

	/**
	 * Change a request that is {@code CHECKPOINTED} to {@code HANDLER_LOST}, and make it
	 * due immediately. Has no effect on any other request.
	 * @param hub the hub id
	 * @param requestId the id of the request
	 */
	void markHandlerLost(String hub, String requestId);

	/**
	 * List the open requests of a process without their bodies, oldest first.
	 * @param hub the hub id
	 * @param requester the process id
	 * @param limit the maximum number of requests
	 * @return the requests
	 */
	List<StoredRequest> listRequests(String hub, String requester, int limit);

	/**
	 * Count the open requests of a process.
	 * @param hub the hub id
	 * @param requester the process id
	 * @return the number of requests
	 */
	int countRequests(String hub, String requester);

	/**
	 * List the waiting, delayed and failed messages of requests, in the order of their
	 * ids for each request.
	 * @param hub the hub id
	 * @param requestIds the distinct ids of the requests
	 * @return the messages by request id
	 */
	Map<String, List<MessageInfo>> listRequestMessages(String hub, Collection<String> requestIds);

	/**
	 * Return those of the given processes that have open requests, or for whose result a
	 * request waits.
	 * @param hub the hub id
	 * @param processIds the distinct process ids
	 * @return the process ids
	 */
	Set<String> findWithRequests(String hub, Collection<String> processIds);

}
