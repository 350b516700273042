/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.stored;

import org.springframework.stereotype.Component;
import org.springframework.util.Assert;

import io.processhub.process.EarlierState;
import io.processhub.process.StateUpgrade;

@Component
class MoneyUpgrade implements StateUpgrade<Money> {

	@Override
	public Money upgrade(EarlierState stored) {
		Assert.state(stored.version() == 1, "Add a conversion for this version");
		return new Money(stored.as(Version1.class).euros() * 100, "EUR");
	}

	record Version1(long euros) {
	}

}
