/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.callguide;

import reactor.core.publisher.Flux;

import io.processhub.annotation.OnOverflow;
import io.processhub.annotation.Overflow;

interface Sensor {

	void measure(int degrees);

	@OnOverflow(value = Overflow.LATEST, buffer = 1)
	Flux<Integer> temperature();

	Flux<Integer> history();

}
