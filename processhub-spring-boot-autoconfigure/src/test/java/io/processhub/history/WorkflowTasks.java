/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.history;

import java.util.concurrent.ThreadLocalRandom;
import javax.sql.DataSource;

import org.springframework.transaction.annotation.Transactional;
import org.springframework.util.Assert;

import io.processhub.annotation.HubTask;
import io.processhub.annotation.Redelivery;
import io.processhub.history.WorkflowHistory.Effect;
import io.processhub.history.WorkflowHistory.Step;
import io.processhub.process.TaskContext;

/**
 * The tasks of a {@link WorkflowProcess}. They have more attempts than the faults of a
 * round can use up.
 */
class WorkflowTasks {

	private final WorkflowTables tables;

	WorkflowTasks(DataSource dataSource) {
		this.tables = new WorkflowTables(dataSource);
	}

	/**
	 * Take up to three seconds, so that the reply races with a short timeout.
	 */
	@HubTask(concurrency = "8", shutdownTimeout = "1s")
	@Redelivery(maxAttempts = 1000, initialDelay = "10s", maxDelay = "10s")
	void approve(Approve request) throws InterruptedException {
		Thread.sleep(ThreadLocalRandom.current().nextInt(3000));
	}

	@HubTask
	@Transactional
	@Redelivery(maxAttempts = 1000, maxDelay = "2s", noRetryFor = DeclinedException.class)
	long charge(Charge request, TaskContext task) throws InterruptedException {
		long amount = ThreadLocalRandom.current().nextInt();
		this.tables.insert(new Effect(request.workflow(), request.step(), amount));
		// Keeps the transaction open long enough for faults to hit it
		Thread.sleep(ThreadLocalRandom.current().nextInt(150));
		if (request.step() == Step.DECLINED_CHARGE) {
			throw new DeclinedException();
		}
		Assert.state(request.step() != Step.RETRIED_CHARGE || task.attempt() > 1, "The first attempt fails");
		return amount;
	}

	record Approve(String workflow) {

	}

	record Charge(String workflow, Step step) {

	}

	static class DeclinedException extends RuntimeException {

	}

}
