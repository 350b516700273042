/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

import org.jspecify.annotations.Nullable;

/**
 * The message keys by which a store finds the requests that can be cancelled. The keys
 * are part of the persistence format, and consist of ASCII characters below {@code ~}.
 *
 * <pre>
 * request     = "processhub.request:" hash(requester) ":" hash(name) ":" requestId
 * begun       = request ":" messageId
 * placeholder = begun ":" purpose
 * </pre>
 *
 * A placeholder is a message that stands for a request which its recipient has removed
 * without replying yet.
 *
 * @since 0.1.0
 * @see RequestCancellation
 */
public final class RequestKeys {

	static final String PREFIX = "processhub.request:";

	private static final int MESSAGE_ID_INDEX = 4;

	private static final int HASH_BYTES = 16;

	private RequestKeys() {
	}

	/**
	 * Return the key prefix of all requests of a process.
	 * @param requester the process id
	 * @return the prefix
	 */
	public static String prefixOf(String requester) {
		return PREFIX + hash(requester) + ":";
	}

	/**
	 * Return the key prefix of the requests with a name, which the request id follows.
	 * @param requester the process id
	 * @param name the name of the requests
	 * @return the prefix
	 */
	public static String prefixOf(String requester, String name) {
		return prefixOf(requester) + hash(name) + ":";
	}

	/**
	 * Return whether a key belongs to a request that can be cancelled, or to its
	 * placeholder.
	 * @param key the key of any message
	 * @return whether the key has this format
	 */
	public static boolean matches(@Nullable String key) {
		return key != null && key.startsWith(PREFIX);
	}

	/**
	 * Return whether an attempt of a request has begun.
	 * @param key the current key of the request
	 * @return whether the key records an attempt
	 */
	public static boolean hasBegun(String key) {
		return key.split(":").length > MESSAGE_ID_INDEX;
	}

	/**
	 * Return the key that records an attempt of a request.
	 * @param key the current key of the request
	 * @param messageId the id of the message
	 * @return the new key, or the current one after the first attempt
	 */
	public static String toBegun(String key, long messageId) {
		return hasBegun(key) ? key : key + ":" + messageId;
	}

	/**
	 * Return the message id of a request, which is lower than that of its placeholder.
	 */
	static long originalId(String key, long messageId) {
		return hasBegun(key) ? Long.parseLong(key.split(":")[MESSAGE_ID_INDEX]) : messageId;
	}

	private static String hash(String text) {
		try {
			return HexFormat.of()
				.formatHex(MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8)), 0,
						HASH_BYTES);
		}
		catch (NoSuchAlgorithmException ex) {
			throw new IllegalStateException(ex);
		}
	}

}
