/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.stateversions;

import io.processhub.annotation.HubProcess;
import io.processhub.annotation.OnMessage;
import io.processhub.annotation.ProcessState;

@HubProcess(value = "wallet", onDemand = "wallet-*", stateVersion = 2)
class WalletProcess {

	@ProcessState
	long cents;

	@OnMessage
	long deposit(Long amount) {
		this.cents += amount;
		return this.cents;
	}

}
