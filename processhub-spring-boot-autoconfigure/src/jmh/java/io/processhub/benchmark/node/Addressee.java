/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.benchmark.node;

import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;

import io.processhub.annotation.Durability;
import io.processhub.annotation.HubProcess;
import io.processhub.annotation.OnMessage;
import io.processhub.annotation.ProcessState;

/**
 * A stored process that knows when it was last changed.
 */
@HubProcess(value = Addressee.TYPE, onDemand = Addressee.TYPE + "*", durable = Durability.STORE, atomic = false,
		idle = "never")
@ConditionalOnProperty(name = "processhub.store.type", havingValue = "jdbc")
public class Addressee {

	public static final String TYPE = "addressee";

	@ProcessState
	private long value;

	private long handledAt = System.nanoTime();

	@OnMessage
	long add(Add command) {
		this.handledAt = System.nanoTime();
		return this.value += command.amount();
	}

	@OnMessage(readOnly = true)
	long handledAt(Get question) {
		return this.handledAt;
	}

}
