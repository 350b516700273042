/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.comparison.contender;

import java.util.function.IntConsumer;

import io.processhub.annotation.HubTask;
import io.processhub.comparison.load.Tasks;
import io.processhub.comparison.load.Workflows;

/**
 * The task methods of the {@link HubApplication}.
 */
class HubTasks {

	private volatile IntConsumer body;

	void onExecution(IntConsumer body) {
		this.body = body;
	}

	@HubTask(per = "#job.key", concurrency = "" + Tasks.CONCURRENCY)
	void execute(Tasks.Job job) {
		this.body.accept(job.number());
	}

	@HubTask(concurrency = "64")
	long reserve(OrderProcess.Reserve step) {
		return Workflows.step(step.value());
	}

	@HubTask(concurrency = "64")
	long charge(OrderProcess.Charge step) {
		return Workflows.step(step.value());
	}

	@HubTask(concurrency = "64")
	long ship(OrderProcess.Ship step) {
		return Workflows.step(step.value());
	}

	@HubTask(rate = "100/s")
	long paced(FanOutProcess.PacedPart part) {
		return part.number();
	}

	@HubTask
	long unpaced(FanOutProcess.UnpacedPart part) {
		return part.number();
	}

}
