/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub;

import java.util.Collection;

/**
 * Thrown when the application has no hub with the requested id.
 *
 * @since 0.1.0
 */
public class HubNotFoundException extends ProcessHubException {

	private static final long serialVersionUID = 1L;

	/**
	 * Create a new {@code HubNotFoundException}.
	 * @param hub the hub id that is not known
	 * @param known the ids of all hubs
	 */
	public HubNotFoundException(String hub, Collection<String> known) {
		super(hub, null,
				"There is no hub '%1$s' in this application, which has %2$s. Use one of these, or configure processhub.hubs.%1$s"
					.formatted(hub, known));
	}

}
