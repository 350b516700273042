/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.everynode;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;

import io.processhub.ProcessHubOperations;

/**
 * A local cache whose entries can be evicted on all nodes.
 */
@Component
class PriceCache {

	private final Map<String, Integer> prices = new ConcurrentHashMap<>();

	private final ProcessHubOperations everywhere;

	PriceCache(@Qualifier("everywhere") ProcessHubOperations everywhere) {
		this.everywhere = everywhere;
	}

	int get(String article, Function<String, Integer> loader) {
		return this.prices.computeIfAbsent(article, loader);
	}

	void evictOnAllNodes(String article) {
		this.everywhere.broadcast("relay", new Relay.PriceChanged(article));
	}

	@EventListener
	void evict(Relay.PriceChanged change) {
		this.prices.remove(change.article());
	}

}
