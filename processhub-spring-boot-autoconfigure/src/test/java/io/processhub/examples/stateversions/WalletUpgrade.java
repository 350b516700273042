/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.stateversions;

import org.springframework.stereotype.Component;
import org.springframework.util.Assert;

import io.processhub.process.EarlierState;
import io.processhub.process.StateUpgrade;

@Component
class WalletUpgrade implements StateUpgrade<WalletProcess> {

	@Override
	public WalletProcess upgrade(EarlierState stored) {
		Assert.state(stored.version() == 1, "Add a conversion for this version");
		WalletProcess wallet = new WalletProcess();
		wallet.cents = stored.as(Version1.class).euros() * 100;
		return wallet;
	}

	record Version1(long euros) {
	}

}
