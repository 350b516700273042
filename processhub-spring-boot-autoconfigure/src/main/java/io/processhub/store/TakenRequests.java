/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store;

import java.util.List;
import java.util.Map;

/**
 * The requests with which a process starts.
 *
 * @param open the requests that the process has made
 * @param awaiting the bodies of the requests that wait for the result of the process, by
 * request id
 * @since 0.1.0
 */
public record TakenRequests(List<OpenRequest> open, Map<String, byte[]> awaiting) {

	/**
	 * The value for a process without requests.
	 */
	public static final TakenRequests NONE = new TakenRequests(List.of(), Map.of());

	/**
	 * Return whether there are no requests of either kind.
	 * @return whether there are none
	 */
	public boolean isEmpty() {
		return this.open.isEmpty() && this.awaiting.isEmpty();
	}

}
