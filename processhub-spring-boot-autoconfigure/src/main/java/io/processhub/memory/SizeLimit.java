/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.memory;

import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

/**
 * Raises the size limit of the codecs for one serialization. The limit is passed in a
 * thread-local because the codec interfaces, which applications implement, have no
 * parameter for it.
 */
public final class SizeLimit {

	private static final ThreadLocal<@Nullable Integer> RAISED = new ThreadLocal<>();

	private SizeLimit() {
	}

	/**
	 * Return the limit in bytes for a value that the current thread serializes.
	 * @param standard the limit that applies unless it has been raised
	 */
	public static int current(int standard) {
		Integer raised = RAISED.get();
		return (raised != null) ? Math.max(raised, standard) : standard;
	}

	/**
	 * Run a serialization with a higher limit.
	 * @param limit the limit in bytes
	 */
	public static <T> T raisedTo(int limit, Supplier<T> serialization) {
		Integer previous = RAISED.get();
		RAISED.set(limit);
		try {
			return serialization.get();
		}
		finally {
			RAISED.set(previous);
		}
	}

}
