/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;

import reactor.core.publisher.Flux;

import io.processhub.annotation.OnOverflow;
import io.processhub.annotation.Overflow;

/**
 * A process that counts, and streams its counts.
 */
interface Ticker {

	CompletableFuture<Long> tick(int times);

	CompletableFuture<Long> tickAndWait();

	/**
	 * Return the counts from now on, of which a slow subscriber gets the latest.
	 */
	@OnOverflow(value = Overflow.LATEST, buffer = 4)
	Flux<Long> latest();

	/**
	 * Return the counts from now on, for subscribers that keep up.
	 */
	Flux<Long> strict();

	/**
	 * Return all counts from the first, or from where the subscriber was.
	 */
	Flux<Long> all();

	/**
	 * Return all counts from the first, without backpressure.
	 */
	@OnOverflow(value = Overflow.ERROR, buffer = 4)
	Flux<Long> replayed();

	/**
	 * Return numbers that are made when they are asked for.
	 */
	Flow.Publisher<Long> upTo(long last);

}
