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
import io.processhub.work.AnswerFuture;

/**
 * The future of an answer. The observation of the request ends before the future
 * completes.
 *
 * @param <T> the type of the answer
 * @since 0.1.0
 */
public class CallFuture<T extends @Nullable Object> extends AnswerFuture<T> {

	private final CallContext calls;

	private HubObservation observation = HubObservation.NONE;

	public CallFuture(CallContext calls) {
		this(calls, calls.continuations());
	}

	CallFuture(CallContext calls, Executor callbacks) {
		super(callbacks);
		this.calls = calls;
	}

	@Override
	public void awaited() {
		if (isAnswered()) {
			return;
		}
		if (beginToWait(this.calls.supervisor())) {
			this.calls.probes().watch();
		}
		else {
			refuseToWait();
		}
	}

	/**
	 * Note that the process on the calling thread waits for this answer.
	 * @param supervisor knows who waits for whom
	 * @return {@code false} if there can be no answer before that process continues
	 */
	public boolean beginToWait(ProcessSupervisor supervisor) {
		return true;
	}

	/**
	 * Fail this call, because there can be no answer before the waiting process
	 * continues.
	 */
	public final void refuseToWait() {
		waitsForItself(new CallTimeoutException(this.calls.hubId(), null,
				("A process in hub '%s' waits for an answer that needs the process itself, directly or through other "
						+ "processes. Do not wait for it in the handler, or use 'send' instead")
					.formatted(this.calls.hubId())));
	}

	void waitsForItself(ProcessHubException failure) {
		end(failure);
	}

	@Override
	protected void awaitedNoMore() {
		this.calls.supervisor().callers().endToWait();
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
	 * Complete with the answer.
	 * @param value the answer
	 */
	public final void succeed(@Nullable T value) {
		this.observation.end(null);
		answer(value);
	}

	/**
	 * Complete with a failure.
	 * @param error why
	 */
	public final void end(Throwable error) {
		this.observation.end(error);
		refuse(error);
	}

	/**
	 * Complete as a task does.
	 * @param task the task
	 * @return what the caller gets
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
		return made();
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
