/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.actuate.endpoint;

import java.util.Map;

import org.jspecify.annotations.Nullable;

/**
 * Provides information from the application's hub configuration to the endpoint.
 *
 * @since 0.1.0
 */
public interface HubCatalog {

	/**
	 * Return the strategies of a hub.
	 * @return the strategy names by kind, such as {@code distribution}, or an empty map
	 * if they are unknown
	 */
	Map<String, String> strategies(String hubId);

	/**
	 * Convert text to the argument of a process, using the same binding as for
	 * configuration properties.
	 * @param text a scalar value, a JSON object or a JSON array; {@code null} for no
	 * argument
	 * @return an instance of the argument class of the process type
	 * @throws IllegalArgumentException if the text cannot be bound to that class
	 */
	@Nullable Object argument(String hubId, String type, @Nullable String text);

}
