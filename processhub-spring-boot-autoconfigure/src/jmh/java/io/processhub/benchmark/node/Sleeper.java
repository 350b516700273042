/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.benchmark.node;

import java.time.Duration;

import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;

import io.processhub.annotation.Durability;
import io.processhub.annotation.HubProcess;
import io.processhub.annotation.OnMessage;
import io.processhub.process.HandoverAware;
import io.processhub.process.ProcessContext;

/**
 * Counts, and is in the database alone while nobody calls it. It reminds itself to count
 * when it has nothing to add.
 */
@HubProcess(value = "sleeper", onDemand = "sleeper*", idle = "60s", durable = Durability.STORE, atomic = false)
@ConditionalOnProperty(name = "processhub.store.type", havingValue = "jdbc")
class Sleeper implements HandoverAware<Long> {

	private long value;

	@OnMessage
	long add(Add command, ProcessContext context) {
		if (command.amount() == 0) {
			context.remind("add", Duration.ofSeconds(90), new Add(1));
		}
		this.value += command.amount();
		return this.value;
	}

	@Override
	public Long handoverState() {
		return this.value;
	}

	@Override
	public void restoreState(Long state) {
		this.value = state;
	}

}
