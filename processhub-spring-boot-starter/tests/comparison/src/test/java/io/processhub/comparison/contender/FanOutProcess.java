/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.comparison.contender;

import io.processhub.annotation.Durability;
import io.processhub.annotation.HubProcess;
import io.processhub.annotation.OnMessage;
import io.processhub.annotation.OnReply;
import io.processhub.annotation.ProcessState;
import io.processhub.process.ProcessContext;

/**
 * A workflow that makes all its requests in one handler, and adds up the replies.
 */
@HubProcess(value = "fan-out", onDemand = "fan-out-*", durable = Durability.STORE, idle = "1h", atomic = false)
class FanOutProcess {

	private final Completions completions;

	@ProcessState
	private int open;

	@ProcessState
	private long sum;

	FanOutProcess(Completions completions) {
		this.completions = completions;
	}

	@OnMessage
	void begin(Begin begin, ProcessContext context) {
		this.open = begin.size();
		for (int number = 1; number <= begin.size(); number++) {
			context.request(begin.paced() ? new PacedPart(number) : new UnpacedPart(number));
		}
	}

	@OnReply
	void replied(Part request, Long reply, ProcessContext context) {
		this.sum += reply;
		if (--this.open == 0) {
			this.completions.complete(context.id());
		}
	}

	@OnMessage(readOnly = true)
	long result(Completions.GetResult query) {
		return this.sum;
	}

	record Begin(int size, boolean paced) {

	}

	sealed interface Part {

	}

	record PacedPart(long number) implements Part {

	}

	record UnpacedPart(long number) implements Part {

	}

}
