/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store;

import org.jspecify.annotations.Nullable;

/**
 * The state of a process in the store.
 *
 * @param version the {@code stateVersion} of the process class that wrote the state
 * @param state the state as JSON, or {@code null} if there is none
 * @param calls opaque bytes with the reminders, the handled calls that the state
 * reflects, and whether the process has work; {@code null} if there is nothing to record
 * @since 0.1.0
 */
public record StoredState(int version, byte @Nullable [] state, byte @Nullable [] calls) {

	/**
	 * The value for a process that has not saved any state.
	 */
	public static final StoredState NONE = new StoredState(0, null, null);

}
