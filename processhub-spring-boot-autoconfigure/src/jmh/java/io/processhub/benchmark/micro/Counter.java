/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.benchmark.micro;

import io.processhub.annotation.Durability;
import io.processhub.annotation.HubProcess;
import io.processhub.annotation.OnMessage;

/**
 * The process that is called.
 */
@HubProcess(value = Counter.TYPE, durable = Durability.NONE, atomic = false)
class Counter implements Adder {

	static final String TYPE = "counter";

	private long value;

	@OnMessage
	long add(Add command) {
		return add(command.amount());
	}

	@Override
	public long add(long amount) {
		this.value += amount;
		return this.value;
	}

}
