/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.callguide;

import reactor.core.publisher.Mono;

interface Exchange {

	Mono<Integer> convert(int amount, String from, String to);

}
