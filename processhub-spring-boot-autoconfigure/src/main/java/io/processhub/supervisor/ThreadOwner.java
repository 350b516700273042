/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor;

import org.jspecify.annotations.Nullable;

/**
 * Tracks the hub for whose process the calling thread runs code. A hub attributes every
 * message that such a thread sends to that process, so a handler of another hub must not
 * borrow the thread: its messages would be lost if that process rolled back or crashed.
 */
final class ThreadOwner {

	private static final ThreadLocal<@Nullable SupervisorContext> owner = new ThreadLocal<>();

	private ThreadOwner() {
	}

	/**
	 * Set the owner of the calling thread.
	 * @return the previous owner, which the caller must restore
	 */
	static @Nullable SupervisorContext replace(@Nullable SupervisorContext hub) {
		SupervisorContext previous = owner.get();
		owner.set(hub);
		return previous;
	}

	static boolean isAvailableTo(SupervisorContext hub) {
		SupervisorContext current = owner.get();
		return current == null || current == hub;
	}

}
