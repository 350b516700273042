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
 * The part of a {@link StoredRequest} that its requester keeps in memory.
 *
 * @param id the id of the request
 * @param name the name from the options of the request, or {@code null}
 * @param nameHash the {@linkplain #hashOf hash} of the name if an earlier release has
 * stored only that, otherwise {@code null}
 * @param failureReported whether the requester has handled a failure that a reply may
 * follow
 * @since 0.1.0
 */
public record OpenRequest(String id, @Nullable String name, @Nullable String nameHash, boolean failureReported) {

	private static final int HASH_BYTES = 16;

	/**
	 * Return the first 128 bits of the SHA-256 hash of a name.
	 * @param name the name of a request
	 * @return the hash in hexadecimal digits
	 */
	public static String hashOf(String name) {
		try {
			return HexFormat.of()
				.formatHex(MessageDigest.getInstance("SHA-256").digest(name.getBytes(StandardCharsets.UTF_8)), 0,
						HASH_BYTES);
		}
		catch (NoSuchAlgorithmException ex) {
			throw new IllegalStateException(ex);
		}
	}

}
