/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.comparison.load;

import java.util.concurrent.atomic.AtomicLong;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The loads that run {@link FanOuts}. An operation is one request.
 */
public final class FanOutLoads {

	private final AtomicLong count = new AtomicLong();

	private final FanOuts fanOuts;

	private final LoadContext context;

	FanOutLoads(FanOuts fanOuts, LoadContext context) {
		this.fanOuts = fanOuts;
		this.context = context;
	}

	public Load of(int requests, boolean paced) {
		int size = this.context.size(requests);
		return Load.once(size, () -> {
			long sum = this.fanOuts.fanOut("fan-out-" + this.count.incrementAndGet(), size, paced);
			assertThat(sum).as("sum of the replies").isEqualTo(size * (size + 1L) / 2);
		});
	}

}
