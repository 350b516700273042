/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.comparison.contender;

import java.time.Duration;

import io.processhub.annotation.Durability;
import io.processhub.annotation.HubProcess;
import io.processhub.annotation.OnFailure;
import io.processhub.annotation.OnMessage;
import io.processhub.annotation.OnReply;
import io.processhub.annotation.ProcessState;
import io.processhub.process.ProcessContext;
import io.processhub.process.RequestFailure;

/**
 * A workflow that requests three tasks, one after another.
 */
@HubProcess(value = "workflow", onDemand = "workflow-*", durable = Durability.STORE, idle = "1h", atomic = false)
class OrderProcess {

	private final Completions completions;

	@ProcessState
	private long value;

	@ProcessState
	private boolean timeouts;

	OrderProcess(Completions completions) {
		this.completions = completions;
	}

	@OnMessage
	void place(Place place, ProcessContext context) {
		this.timeouts = place.timeouts();
		request(new Reserve(place.input()), context);
	}

	@OnReply
	void reserved(Reserve request, Long reply, ProcessContext context) {
		request(new Charge(reply), context);
	}

	@OnReply
	void charged(Charge request, Long reply, ProcessContext context) {
		request(new Ship(reply), context);
	}

	@OnReply
	void shipped(Ship request, Long reply, ProcessContext context) {
		this.value = reply;
		this.completions.complete(context.id());
	}

	@OnFailure
	void failed(Step request, RequestFailure failure, ProcessContext context) {
		this.completions.fail(context.id(), failure);
	}

	@OnMessage(readOnly = true)
	long result(Completions.GetResult query) {
		return this.value;
	}

	private void request(Step step, ProcessContext context) {
		this.value = step.value();
		if (this.timeouts) {
			context.request(step, Duration.ofMinutes(10));
		}
		else {
			context.request(step);
		}
	}

	record Place(long input, boolean timeouts) {

	}

	sealed interface Step {

		long value();

	}

	record Reserve(long value) implements Step {

	}

	record Charge(long value) implements Step {

	}

	record Ship(long value) implements Step {

	}

}
