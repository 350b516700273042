/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.simulation;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

import io.processhub.annotation.OnFailure;
import io.processhub.annotation.OnMessage;
import io.processhub.annotation.OnReply;
import io.processhub.process.HandoverAware;
import io.processhub.process.ProcessContext;
import io.processhub.process.ProcessLifecycle;
import io.processhub.process.RequestFailure;

/**
 * A stored process that makes requests, and keeps them and their outcomes in its state.
 * The workload always passes a spec with an argument, so a requester without one has
 * wrongly been created on demand, for example by an outcome.
 */
final class Requester implements HandoverAware<Requester.Journal>, ProcessLifecycle {

	static final String TYPE = "requester";

	private final List<Step> steps = new ArrayList<>();

	private final List<Delivery> deliveries = new ArrayList<>();

	private final Set<Integer> cancelled = new TreeSet<>();

	private final SimulatedCluster cluster;

	private final RandomStream random;

	Requester(SimulatedCluster cluster) {
		this.cluster = cluster;
		this.random = cluster.world().random(Concern.HANDLERS);
	}

	@Override
	public void started(ProcessContext context) {
		if (context.argument() == null) {
			this.cluster.ledger().violated("D11", context.id() + " was created without its argument");
		}
		int count = this.cluster.workflows().takeOrders(context.id());
		if (count > 0) {
			context.scheduleOnce(Duration.ofMillis(1), count);
		}
	}

	@OnMessage
	void order(Integer count, ProcessContext context) {
		for (int i = 0; i < count; i++) {
			request(context);
		}
		finish(context);
	}

	@OnMessage
	void cancel(String name, ProcessContext context) {
		context.cancelRequest(name);
		this.steps.stream()
			.filter((step) -> step.options().name().equals(name))
			.map(Step::number)
			.forEach(this.cancelled::add);
	}

	@OnReply
	void replied(Step step, Integer execution, ProcessContext context) {
		receive(step, "reply " + execution, context);
	}

	@OnFailure
	void failed(Step step, RequestFailure failure, ProcessContext context) {
		if (failure.isCancelled()) {
			receive(step, failure.isOutcomeUnknown() ? Delivery.ABORTED : Delivery.PREVENTED, context);
			return;
		}
		try {
			receive(step, failure.isOutcomeUnknown() ? Delivery.UNKNOWN
					: failure.exceptionType() + " at attempt " + failure.attempts(), context);
		}
		catch (IllegalStateException ex) {
			if (failure.isOutcomeUnknown()) {
				this.cluster.workflows().outcomes().timeoutHandlerFailed(step);
			}
			throw ex;
		}
	}

	private void receive(Step step, String outcome, ProcessContext context) {
		if (!this.steps.contains(step)) {
			this.cluster.ledger().violated("D11", "a process that has not made %s got %s".formatted(step, outcome));
		}
		this.deliveries.add(new Delivery(step.number(), outcome, this.cluster.world().millis()));
		if (!this.cluster.isQuiet() && this.random.chance(0.2)) {
			request(context);
		}
		finish(context);
	}

	private void request(ProcessContext context) {
		Step step = this.cluster.workflows().newStep(context.id());
		this.steps.add(step);
		Duration timeout = Duration.ofMillis(step.timeout());
		if (this.cluster.plan() instanceof CancellationsPlan) {
			requestWithOptions(step, context);
		}
		else if (step.targetsTask() && timeout.isZero()) {
			context.request(step);
		}
		else if (step.targetsTask()) {
			context.request(step, timeout);
		}
		else if (timeout.isZero()) {
			context.request(step.recipient(), step);
		}
		else {
			context.request(step.recipient(), step, timeout);
		}
	}

	private void requestWithOptions(Step step, ProcessContext context) {
		if (step.targetsTask()) {
			context.request(step, step.options());
		}
		else {
			context.request(step.recipient(), step, step.options());
		}
		if (this.random.chance(0.15)) {
			cancel(step.options().name(), context);
		}
		else if (this.random.chance(0.6)) {
			context.scheduleOnce(Duration.ofMillis(1 + this.random.nextInt(1 << this.random.nextInt(11))),
					step.options().name());
		}
	}

	private void finish(ProcessContext context) {
		if (this.random.chance(0.1)) {
			context.checkpoint();
		}
		if (this.random.chance(0.05)) {
			throw new IllegalStateException("After all its changes");
		}
	}

	@Override
	public Journal handoverState() {
		return new Journal(List.copyOf(this.steps), List.copyOf(this.deliveries), List.copyOf(this.cancelled));
	}

	@Override
	public void restoreState(Journal state) {
		this.steps.addAll(state.steps());
		this.deliveries.addAll(state.deliveries());
		this.cancelled.addAll(state.cancelled());
	}

	record Journal(List<Step> steps, List<Delivery> deliveries, List<Integer> cancelled) {

		static final Journal EMPTY = new Journal(List.of(), List.of(), List.of());

	}

	record Delivery(int step, String outcome, long millis) {

		static final String UNKNOWN = "unknown";

		static final String ABORTED = "cancelled after an attempt began";

		static final String PREVENTED = "cancelled before the first attempt";

	}

}
