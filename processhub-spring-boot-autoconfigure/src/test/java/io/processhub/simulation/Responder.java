/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.simulation;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletionStage;

import io.processhub.annotation.OnMessage;
import io.processhub.annotation.Redelivery;
import io.processhub.process.HandoverAware;
import io.processhub.process.ProcessContext;

/**
 * A stored process that handles requests. It changes its state before it replies or
 * fails.
 */
final class Responder implements HandoverAware<int[]> {

	static final String TYPE = "responder";

	/**
	 * A checkpoint leaves a message that is due a minute later, so later checkpoints
	 * would prolong the run.
	 */
	private static final long LAST_CHECKPOINT_MILLIS = 20_000;

	private final List<Integer> applied = new ArrayList<>();

	private final SimulatedMember member;

	Responder(SimulatedMember member) {
		this.member = member;
	}

	@OnMessage
	@Redelivery(maxAttempts = Step.MAX_ATTEMPTS, noRetryFor = Step.DeclinedException.class)
	CompletionStage<Integer> handle(Step step, ProcessContext context) {
		SimulatedCluster cluster = this.member.cluster();
		StepExecution execution = cluster.workflows()
			.execute(this.member, step, context.messageKey().orElseThrow(), context.attempt());
		this.applied.add(execution.number());
		if (cluster.world().millis() < LAST_CHECKPOINT_MILLIS && cluster.world().random(Concern.HANDLERS).chance(0.1)) {
			execution.checkpointed();
			context.checkpoint();
		}
		return execution.result();
	}

	@Override
	public int[] handoverState() {
		return this.applied.stream().mapToInt(Integer::intValue).toArray();
	}

	@Override
	public void restoreState(int[] state) {
		Arrays.stream(state).forEach(this.applied::add);
	}

}
