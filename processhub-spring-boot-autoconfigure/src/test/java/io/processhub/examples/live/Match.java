/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.live;

import reactor.core.publisher.Flux;

import io.processhub.annotation.OnOverflow;
import io.processhub.annotation.Overflow;

interface Match {

	void goal(String scorer);

	@OnOverflow(Overflow.ERROR)
	Flux<Goal> goals();

	record Goal(int number, String scorer) {
	}

}
