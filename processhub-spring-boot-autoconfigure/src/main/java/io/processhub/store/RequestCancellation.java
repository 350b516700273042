/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;

import org.jspecify.annotations.Nullable;

/**
 * A committed cancellation that has yet to be applied to its requests. A cancellation is
 * stored as a message for {@link #RECIPIENT}, and covers only the requests that were
 * stored before it.
 *
 * @param id the id of the message
 * @param keyPrefix the {@linkplain RequestKeys key prefix} of the requests
 * @since 0.1.0
 */
public record RequestCancellation(long id, String keyPrefix) {

	/**
	 * The reserved process id to which cancellations are addressed.
	 */
	public static final String RECIPIENT = "processhub.cancellations";

	private static final String PREFIX = "processhub.cancel:";

	private static final String END_OF_SCOPE = "#";

	/**
	 * Create the message that cancels requests.
	 * @param keyPrefix a result of {@code RequestKeys.prefixOf}
	 * @param token distinguishes this cancellation from others with the same prefix
	 * @param now the current time
	 * @return the message
	 */
	public static NewMessage toMessage(String keyPrefix, String token, Instant now) {
		return toMessage(keyPrefix, PREFIX + keyPrefix.substring(RequestKeys.PREFIX.length()) + END_OF_SCOPE + token,
				now, null);
	}

	/**
	 * Create the message that cancels a request when its timeout elapses.
	 * @param keyPrefix the key of the request
	 * @param key the key of the timeout
	 * @param now the current time
	 * @param dueAt the deadline
	 * @return the message
	 */
	public static NewMessage toMessage(String keyPrefix, String key, Instant now, @Nullable Instant dueAt) {
		return new NewMessage(RECIPIENT, key, "Cancellation", ('"' + keyPrefix + '"').getBytes(StandardCharsets.UTF_8),
				now, dueAt);
	}

	/**
	 * Read a cancellation. A message with any other body covers no request.
	 * @param id the id of the message
	 * @param body the body of the message
	 * @return the cancellation
	 */
	public static RequestCancellation of(long id, byte[] body) {
		String prefix = new String(body, StandardCharsets.UTF_8).replace("\"", "");
		return new RequestCancellation(id, RequestKeys.matches(prefix) ? prefix : RequestKeys.PREFIX + END_OF_SCOPE);
	}

	/**
	 * Return the key prefixes of the messages that may cancel a request, except for its
	 * timeout.
	 * @param requestKey the key of the request
	 * @return the prefixes
	 */
	public static List<String> prefixesFor(String requestKey) {
		String[] parts = requestKey.split(":");
		String requester = PREFIX + parts[1] + ":";
		return List.of(requester + END_OF_SCOPE, requester + parts[2] + ":" + END_OF_SCOPE);
	}

	/**
	 * Return whether this cancellation applies to a message.
	 * @param messageId the id of the message
	 * @param key the key of the message
	 * @return whether the message is to be cancelled
	 */
	public boolean covers(long messageId, @Nullable String key) {
		return key != null && key.startsWith(this.keyPrefix) && RequestKeys.originalId(key, messageId) < this.id;
	}

}
