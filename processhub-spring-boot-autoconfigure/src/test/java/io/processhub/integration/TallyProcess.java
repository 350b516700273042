/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.integration;

import io.processhub.annotation.OnMessage;
import io.processhub.process.HandoverAware;

/**
 * A counter that hands over its state, but cannot merge the state of another instance.
 */
final class TallyProcess implements HandoverAware<Long> {

	private long count;

	@OnMessage
	long add(Long amount) {
		this.count += amount;
		return this.count;
	}

	@Override
	public Long handoverState() {
		return this.count;
	}

	@Override
	public void restoreState(Long state) {
		this.count = state;
	}

}
