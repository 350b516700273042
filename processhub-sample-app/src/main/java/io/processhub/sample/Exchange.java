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
	 * Return the present prices, and then each change. A browser that is slow skips some.
	 * @return the prices
	 */
	@OnOverflow(value = Overflow.LATEST, buffer = 4)
	Flux<Prices> prices();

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
