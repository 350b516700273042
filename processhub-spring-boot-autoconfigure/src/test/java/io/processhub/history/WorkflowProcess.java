/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.history;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;

import io.processhub.annotation.Durability;
import io.processhub.annotation.HubProcess;
import io.processhub.annotation.OnFailure;
import io.processhub.annotation.OnMessage;
import io.processhub.annotation.OnReply;
import io.processhub.annotation.ProcessState;
import io.processhub.history.WorkflowHistory.Outcome;
import io.processhub.history.WorkflowHistory.Step;
import io.processhub.history.WorkflowHistory.Type;
import io.processhub.history.WorkflowTasks.Approve;
import io.processhub.history.WorkflowTasks.Charge;
import io.processhub.history.WorkflowTasks.DeclinedException;
import io.processhub.process.ProcessContext;
import io.processhub.process.RequestFailure;

/**
 * Requests an approval from a task, then a reservation from a process, and then several
 * charges at once from a transactional task. The state records every outcome without
 * removing duplicates.
 */
@HubProcess(value = "workflow", onDemand = "workflow-*", durable = Durability.STORE, idle = "2s")
class WorkflowProcess {

	/**
	 * A timeout that is longer than any round, so that it must never be delivered.
	 */
	private static final Duration CHARGE_TIMEOUT = Duration.ofHours(1);

	@ProcessState
	private final List<Outcome> outcomes = new ArrayList<>();

	@ProcessState
	private int starts;

	@ProcessState
	private long result;

	@ProcessState
	private long deadline;

	@ProcessState
	private String warehouse = "";

	@OnMessage
	int begin(Begin begin, ProcessContext context) {
		Duration timeout = Duration.ofSeconds(begin.timeoutSeconds());
		this.warehouse = begin.warehouse();
		this.deadline = System.currentTimeMillis() + timeout.toMillis();
		context.request(new Approve(context.id()), timeout);
		return ++this.starts;
	}

	@OnReply
	void approved(Approve request, ProcessContext context) {
		recordReply(Step.APPROVAL, 0);
		context.request(this.warehouse, new Reserve(context.id()));
	}

	@OnReply
	void reserved(Reserve request, Long amount, ProcessContext context) {
		recordReply(Step.RESERVATION, amount);
		for (Step step : List.of(Step.CHARGE, Step.RETRIED_CHARGE, Step.DECLINED_CHARGE)) {
			context.request(new Charge(context.id(), step), CHARGE_TIMEOUT);
		}
	}

	@OnReply
	void charged(Charge request, Long amount) {
		recordReply(request.step(), amount);
	}

	@OnFailure
	void approvalFailed(Approve request, RequestFailure failure) {
		// The hub may follow its estimate of the clock of the database
		boolean due = System.currentTimeMillis() >= this.deadline - 1000;
		recordFailure(Step.APPROVAL, (failure.isOutcomeUnknown() && due) ? Type.TIMEOUT : Type.OTHER_FAILURE, failure);
	}

	@OnFailure
	void reservationFailed(Reserve request, RequestFailure failure) {
		recordFailure(Step.RESERVATION, Type.OTHER_FAILURE, failure);
	}

	@OnFailure
	void chargeFailed(Charge request, RequestFailure failure) {
		recordFailure(request.step(), failure.isCausedBy(DeclinedException.class) ? Type.DECLINED : Type.OTHER_FAILURE,
				failure);
	}

	private void recordReply(Step step, long amount) {
		this.outcomes.add(new Outcome(step, Type.REPLY, Long.toString(amount)));
		this.result += amount;
	}

	private void recordFailure(Step step, Type type, RequestFailure failure) {
		this.outcomes.add(new Outcome(step, type, failure.toString()));
	}

	record Begin(String warehouse, int timeoutSeconds) {

	}

	record Reserve(String workflow) {

	}

	@HubProcess(value = "warehouse", onDemand = "warehouse-*", durable = Durability.STORE, idle = "2s")
	static class Warehouse {

		@ProcessState
		private final List<WorkflowHistory.Effect> effects = new ArrayList<>();

		@OnMessage
		long reserve(Reserve request) {
			long amount = ThreadLocalRandom.current().nextInt();
			this.effects.add(new WorkflowHistory.Effect(request.workflow(), Step.RESERVATION, amount));
			return amount;
		}

	}

}
