/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.simulation;

import java.util.concurrent.CompletableFuture;

import org.jspecify.annotations.Nullable;

/**
 * An execution of a handler or task for a {@link Step}. Each execution takes simulated
 * time, and replies with its unique number.
 */
final class StepExecution {

	/**
	 * How long a cluster without faults may take to queue a timeout that has elapsed,
	 * given clock errors and failed polls.
	 */
	private static final long TIMEOUT_LATENESS_MILLIS = 6000;

	private final CompletableFuture<Integer> result = new CompletableFuture<>();

	private @Nullable String outcome;

	private boolean checkpointed;

	private boolean overdue;

	private final int number;

	private final Step step;

	private final int attempt;

	private final SimulatedMember member;

	StepExecution(int number, Step step, int attempt, SimulatedMember member) {
		this.number = number;
		this.step = step;
		this.attempt = attempt;
		this.member = member;
	}

	void start() {
		RandomStream random = this.member.cluster().world().random(Concern.HANDLERS);
		RuntimeException error = switch (this.step.behavior()) {
			case REPLY, REPLY_LATE -> null;
			case RECOVER -> (this.attempt < Step.MAX_ATTEMPTS) ? new IllegalStateException("On purpose") : null;
			case DECLINE -> new Step.DeclinedException();
			case EXHAUST -> new IllegalStateException("On purpose");
			case ERRATIC -> random.chance(0.5) ? new Step.DeclinedException() : null;
		};
		int micros = this.step.targetsTask() ? 1_000_000 : 200_000;
		this.member.later((this.step.behavior() == Step.Behavior.REPLY_LATE)
				? random.nanosBetween(4 * micros, 9 * micros) : random.nanosBetween(1, micros), () -> end(error));
	}

	private void end(@Nullable RuntimeException error) {
		if (this.result.isCancelled()) {
			return;
		}
		SimulatedCluster cluster = this.member.cluster();
		long age = cluster.world().millis() - this.step.madeAt();
		this.overdue = this.step.timeout() > 0 && age > this.step.timeout() + TIMEOUT_LATENESS_MILLIS
				&& cluster.calmMillis() > age;
		if (error == null) {
			this.outcome = "reply " + this.number;
			this.result.complete(this.number);
			return;
		}
		if (error instanceof Step.DeclinedException || this.attempt >= Step.MAX_ATTEMPTS) {
			this.outcome = error.getClass().getName() + " at attempt " + this.attempt;
		}
		this.result.completeExceptionally(error);
	}

	int number() {
		return this.number;
	}

	CompletableFuture<Integer> result() {
		return this.result;
	}

	/**
	 * Return the outcome as a {@link Requester} records it, or {@code null} if this run
	 * has not ended or is to be retried.
	 */
	@Nullable String outcome() {
		return this.outcome;
	}

	boolean mayBeLost() {
		return !this.member.isAlive() || this.member.cluster().dividedSince(this.step.madeAt())
				|| this.member.wasSeparatedSince(this.step.madeAt());
	}

	boolean hasReplied() {
		return this.outcome != null && !this.result.isCompletedExceptionally();
	}

	void checkpointed() {
		this.checkpointed = true;
	}

	boolean isCheckpointed() {
		return this.checkpointed;
	}

	/**
	 * Return whether this run has ended so late that the timeout must precede its
	 * outcome.
	 */
	boolean isOverdue() {
		return this.overdue;
	}

	@Override
	public String toString() {
		return "run %d on %s%s: %s".formatted(this.number, this.member.name(),
				this.checkpointed ? " with a checkpoint" : "", this.outcome);
	}

}
