/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.callguide;

import reactor.core.publisher.Mono;

interface GiftCard {

	Mono<Integer> topUp(int amount, String currency);

	Mono<Integer> balanceIn(String currency);

}
