/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.tasks;

import java.util.concurrent.CompletableFuture;

import org.jspecify.annotations.Nullable;

import io.processhub.engine.messages.LostRunsException;
import io.processhub.engine.messages.ReceivedMessage;
import io.processhub.engine.messages.RecordedRun;
import io.processhub.engine.protocol.FailureCode;
import io.processhub.supervisor.DurableDelivery;

/**
 * A task that this node has accepted, until its result has been stored. Guarded by the
 * monitor of the {@link TaskQueues}.
 */
final class LocalAttempt {

	private final CompletableFuture<DurableDelivery.Result> result = new CompletableFuture<>();

	/**
	 * Completes with {@code false} if the task is still waiting in the store.
	 */
	final CompletableFuture<Boolean> finished = new CompletableFuture<>();

	final ReceivedMessage message;

	final long acceptedAt;

	private final TaskQueues owner;

	private final @Nullable RecordedRun record;

	private @Nullable TaskExecution execution;

	private boolean interrupted;

	LocalAttempt(TaskQueues owner, ReceivedMessage message) {
		this.owner = owner;
		this.message = message;
		this.acceptedAt = owner.environment.context().now();
		this.record = owner.lostRuns.select(owner.type, message, owner.type.concurrency() + TaskWorker.MAX_UNRECORDED,
				this.finished);
	}

	boolean hasBegun() {
		return this.execution != null;
	}

	boolean isRecorded() {
		return this.record != null;
	}

	/**
	 * Run the task. The callbacks are invoked in order, under the monitor.
	 * @param begun invoked when a {@linkplain #isRecorded() recorded} run begins or is
	 * skipped
	 * @param ended invoked when the run has ended, before its result is stored
	 */
	void start(Runnable begun, Runnable ended) {
		RecordedRun run = this.record;
		this.owner.environment.results()
			.record(this.message, this.result.whenComplete((value, failure) -> this.owner.locked(ended)))
			.thenCompose((stored) -> (stored || run == null) ? CompletableFuture.completedStage(stored)
					: run.revert().thenApplyAsync((reverted) -> false, this.owner.environment.context().background()))
			.whenComplete((stored, failure) -> this.finished.complete(failure == null && stored));
		if (run == null) {
			execute();
			return;
		}
		run.beginTask().whenCompleteAsync((admitted, failure) -> this.owner.locked(() -> {

			boolean current = !this.owner.isStaleGrant(this.acceptedAt);
			boolean runs = failure == null && admitted && current && !this.interrupted && this.owner.mayRunHere();
			if (runs) {
				execute();
			}
			begun.run();
			if (failure != null && FailureCode.unwrap(failure) instanceof LostRunsException lost) {
				this.owner.environment.context().background().execute(() -> this.result.completeExceptionally(lost));
			}
			else if (!runs) {
				this.result.complete(DurableDelivery.Result.UNHANDLED);
			}
		}), this.owner.environment.context().background());
	}

	private void execute() {
		TaskExecution prepared = this.owner.runner.prepare(this.message);
		this.execution = prepared;
		prepared.result().whenComplete((value, failure) -> {
			if (failure != null) {
				this.result.completeExceptionally(failure);
			}
			else {
				this.result.complete(value);
			}
		});
		prepared.start();
	}

	void interrupt() {
		this.interrupted = true;
		if (this.execution != null) {
			this.execution.interrupt();
		}
		cancelRecord();
	}

	void cancelRecord() {
		if (this.record != null) {
			this.record.cancel();
		}
	}

}
