/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.memory;

import org.jspecify.annotations.Nullable;

/**
 * Thrown as soon as a value that is being serialized exceeds its size limit.
 */
public final class SizeLimitException extends IllegalStateException {

	private static final long serialVersionUID = 1L;

	private static final int MAX_CAUSES = 20;

	/**
	 * Create a new {@code SizeLimitException}.
	 * @param limit the limit in bytes
	 */
	public SizeLimitException(int limit) {
		super("The value takes more than the limit of %d bytes".formatted(limit));
	}

	/**
	 * Return whether a failure was caused by exceeding a size limit.
	 * @param failure the failure
	 * @return whether the failure or one of its causes is a {@code SizeLimitException}
	 */
	public static boolean isCauseOf(@Nullable Throwable failure) {
		Throwable cause = failure;
		for (int i = 0; cause != null && !(cause instanceof SizeLimitException) && i < MAX_CAUSES; i++) {
			cause = cause.getCause();
		}
		return cause instanceof SizeLimitException;
	}

}
