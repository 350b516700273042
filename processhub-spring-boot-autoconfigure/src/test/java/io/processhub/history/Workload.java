/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.history;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;

/**
 * The processes of one kind in one round, the clients that use them, and the check of
 * their history.
 */
interface Workload {

	/**
	 * Return the clients that send their requests to a node.
	 */
	List<Client> clients(Node node);

	/**
	 * Check the history against the present state, while no client runs.
	 */
	List<Violation> check();

	/**
	 * Return the ids of all processes that may have been activated.
	 */
	Collection<String> ids();

	/**
	 * Sends one request after another.
	 *
	 * @param meanPause the average time between a reply and the next request
	 * @param request sends a request, and records it
	 */
	record Client(Duration meanPause, Consumer<Random> request) {

	}

}
