/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.process;

/**
 * State that was stored by an earlier version of the state class, as passed to a
 * {@link StateUpgrade}.
 *
 * @since 0.1.0
 */
public interface EarlierState {

	/**
	 * Return the {@link io.processhub.annotation.HubProcess#stateVersion()} with which
	 * the state was stored.
	 * @return the version
	 */
	int version();

	/**
	 * Return the state as JSON.
	 * @return the JSON
	 */
	String json();

	/**
	 * Deserialize the state to the given class, such as a record with the old structure
	 * or a {@link java.util.Map}.
	 * @param <T> the target type
	 * @param type the target class
	 * @return the deserialized state
	 */
	<T> T as(Class<T> type);

}
