/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.callguide;

import org.springframework.stereotype.Service;

import io.processhub.ProcessHubOperations;

@Service
class BoxOffice {

	private final ProcessHubOperations hub;

	BoxOffice(ProcessHubOperations hub) {
		this.hub = hub;
	}

	Ticket sell(String showId, int seat) {
		return this.hub.client(Show.class, showId).book(seat);
	}

}
