/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.state;

import org.jspecify.annotations.Nullable;

import io.processhub.NonTransientProcessException;
import io.processhub.ProcessUnavailableException;
import io.processhub.memory.SizeLimitException;
import io.processhub.store.StoreRefusedException;
import io.processhub.value.ValueRefusedException;

/**
 * Tells a caller whether a failure to write or read is worth a retry.
 */
public final class StoreFailures {

	private static final int MAX_CAUSES = 20;

	private StoreFailures() {
	}

	/**
	 * Create the exception for a failure, which is a {@link NonTransientProcessException}
	 * if the store or a codec has refused the operation.
	 */
	public static ProcessUnavailableException toException(String hub, @Nullable String id, String message,
			@Nullable Throwable failure) {
		return isRefusal(failure) ? new NonTransientProcessException(hub, id, message, failure)
				: new ProcessUnavailableException(hub, id, message, failure);
	}

	private static boolean isRefusal(@Nullable Throwable failure) {
		Throwable cause = failure;
		for (int i = 0; cause != null && i < MAX_CAUSES; i++) {
			if (cause instanceof StoreRefusedException || cause instanceof ValueRefusedException
					|| cause instanceof SizeLimitException) {
				return true;
			}
			cause = cause.getCause();
		}
		return false;
	}

}
