/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.sample;

import java.util.Map;

import reactor.core.publisher.Flux;

import io.processhub.annotation.OnOverflow;
import io.processhub.annotation.Overflow;

/**
 * A stock exchange whose prices change all the time.
 */
interface Exchange {

	/**
	 * Return the recent rounds that follow the given one, and then each new round. The
	 * stream starts with the current round if the given one is 0 or has not happened yet.
	 * @param after the last round that the subscriber has received
	 * @return the prices of each round
	 */
	@OnOverflow(Overflow.ERROR)
	Flux<Prices> prices(long after);

	/**
	 * The prices at one moment.
	 *
	 * @param round how often they have changed
	 * @param cents the prices by symbol
	 * @param node the node of the exchange
	 */
	record Prices(long round, Map<String, Integer> cents, String node) {
	}

}
