/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.routing;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

import org.jspecify.annotations.Nullable;

import io.processhub.CallTimeoutException;
import io.processhub.ProcessHubException;
import io.processhub.engine.protocol.FailureCode;
import io.processhub.observation.HubObservation;
import io.processhub.observation.ObservationOutcome;
import io.processhub.supervisor.ProcessSupervisor;
import io.processhub.work.ReplyFuture;

/**
 * The future result of a call or another hub operation. Ends the operation's
 * {@code HubObservation} before it completes.
 *
 * @param <T> the type of the result
 */
public class CallFuture<T extends @Nullable Object> extends ReplyFuture<T> {

	private final CallContext calls;

	private HubObservation observation = HubObservation.NONE;

	public CallFuture(CallContext calls) {
		this(calls, calls.propagation().bind(calls.continuations()));
	}

	CallFuture(CallContext calls, Executor callbacks) {
		super(callbacks);
		this.calls = calls;
	}

	@Override
	public void onWaitBegin() {
		if (hasReply()) {
			return;
		}
		if (beginToWait(this.calls.supervisor())) {
			this.calls.deadlockDetector().watch();
		}
		else {
			failAsDeadlocked();
		}
	}

	/**
	 * Record, for deadlock detection, that the process on the calling thread is about to
	 * block on this future.
	 * @return {@code false} if blocking would deadlock, because the result depends on the
	 * waiting process
	 */
	public boolean beginToWait(ProcessSupervisor supervisor) {
		return true;
	}

	/**
	 * Fail this future because a process that blocks on it is deadlocked: the result
	 * depends on that same process.
	 */
	public final void failAsDeadlocked() {
		onDeadlock(new CallTimeoutException(this.calls.hubId(), null,
				("A process in hub '%s' waits for a reply that needs the process itself, directly or through other "
						+ "processes. Do not wait for it in the handler, or use 'send' instead")
					.formatted(this.calls.hubId())));
	}

	void onDeadlock(ProcessHubException failure) {
		end(failure);
	}

	@Override
	protected void onWaitEnd() {
		this.calls.supervisor().callers().endWait();
	}

	/**
	 * Set the observation that ends with this future. Must be called before the future
	 * can complete.
	 */
	public final void observe(HubObservation observation) {
		this.observation = observation;
	}

	public final HubObservation observation() {
		return this.observation;
	}

	/**
	 * End the observation and complete this future successfully.
	 */
	public final void succeed(@Nullable T value) {
		this.observation.end(null);
		deliverReply(value);
	}

	/**
	 * End the observation and complete this future exceptionally.
	 */
	public final void end(Throwable error) {
		this.observation.end(error);
		deliverFailure(error);
	}

	/**
	 * Complete this future with the result or the failure of the given task.
	 * @return the future to hand to the caller
	 */
	public final CompletableFuture<T> follow(CompletionStage<? extends T> task) {
		task.whenComplete((value, failure) -> {
			if (failure == null) {
				succeed(value);
			}
			else {
				end(FailureCode.unwrap(failure));
			}
		});
		return submitted();
	}

	@Override
	public boolean complete(@Nullable T value) {
		this.observation.end(null);
		return super.complete(value);
	}

	@Override
	public boolean completeExceptionally(Throwable error) {
		this.observation.end(error);
		return super.completeExceptionally(error);
	}

	@Override
	public boolean cancel(boolean mayInterrupt) {
		this.observation.end(ObservationOutcome.FAILURE, null);
		return super.cancel(mayInterrupt);
	}

}
