/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.tasks;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

import org.jspecify.annotations.Nullable;

import io.processhub.diagnostics.ThreadStack;
import io.processhub.engine.messages.AttemptTimeoutException;
import io.processhub.engine.support.HubContext;
import io.processhub.supervisor.definition.TaskType;
import io.processhub.time.HubScheduler.Cancellable;

/**
 * Ends one attempt of a task early, on request or after its timeout. An attempt that is
 * still running after a grace period is abandoned. Thread-safe.
 */
final class AttemptCancellation {

	static final Duration GRACE_PERIOD = Duration.ofSeconds(10);

	/**
	 * The threads that are running the code of the attempt. A coroutine may have several.
	 */
	private final List<Thread> threads = new ArrayList<>(1);

	private final HubContext context;

	private final TaskType type;

	private final Consumer<Thread> interrupter;

	private final Consumer<Exception> onAbandoned;

	private volatile @Nullable Exception cause;

	private @Nullable Runnable onCancel;

	/**
	 * The timer of the timeout or, after the cancellation, of the grace period.
	 */
	private @Nullable Cancellable timer;

	private long resumedAt;

	private long elapsed;

	private boolean finished;

	private volatile boolean abandoned;

	/**
	 * Create the cancellation of an attempt.
	 * @param interrupter interrupts a thread of the attempt, unless that would do harm
	 * @param onAbandoned receives an exception with the stack of the attempt
	 */
	AttemptCancellation(HubContext context, TaskType type, Consumer<Thread> interrupter,
			Consumer<Exception> onAbandoned) {
		this.context = context;
		this.type = type;
		this.interrupter = interrupter;
		this.onAbandoned = onAbandoned;
	}

	boolean isCancelled() {
		return this.cause != null;
	}

	boolean isAbandoned() {
		return this.abandoned;
	}

	/**
	 * Return the failure of the attempt if its timeout has cancelled it.
	 */
	@Nullable TimeoutException timeout() {
		return (this.cause instanceof TimeoutException timeout) ? timeout : null;
	}

	void throwIfCancelled() {
		Exception current = this.cause;
		if (current != null) {
			throw new CancellationException(current.getMessage());
		}
	}

	synchronized void resumeTimeout() {
		Duration timeout = this.type.timeout();
		if (timeout != null && this.timer == null && !isCancelled()) {
			this.resumedAt = this.context.now();
			this.timer = this.context.later(Duration.ofNanos(Math.max(0, timeout.toNanos() - this.elapsed)),
					() -> cancel(withStack(new AttemptTimeoutException(this.type.name(), timeout))));
		}
	}

	synchronized void suspendTimeout() {
		if (this.timer != null && !isCancelled()) {
			this.elapsed += this.context.now() - this.resumedAt;
			stopTimer();
		}
	}

	void cancel(String reason) {
		cancel(new CancellationException(reason));
	}

	private synchronized void cancel(Exception cause) {
		if (this.finished || isCancelled()) {
			return;
		}
		this.cause = cause;
		stopTimer();
		this.threads.forEach(this.interrupter);
		this.timer = this.context.later(GRACE_PERIOD, () -> {
			this.abandoned = true;
			this.onAbandoned.accept(withStack(new CancellationException(cause.getMessage())));
		});
		if (this.onCancel != null) {
			this.onCancel.run();
		}
	}

	/**
	 * Set the action that cancels the asynchronous result. The action must hand any code
	 * of the application to an executor.
	 */
	synchronized void onCancel(Runnable action) {
		this.onCancel = action;
		if (isCancelled()) {
			action.run();
		}
	}

	/**
	 * Let a cancellation interrupt the calling thread until that thread calls
	 * {@link #leave()}.
	 */
	synchronized void enter() {
		this.threads.add(Thread.currentThread());
	}

	synchronized void leave() {
		if (this.threads.remove(Thread.currentThread())) {
			Thread.interrupted();
		}
	}

	/**
	 * Ignore later cancellations, because the code of the attempt has ended.
	 */
	synchronized void finish() {
		this.finished = true;
		stopTimer();
		leave();
	}

	/**
	 * Return the stack of the attempt, or {@code null} if the attempt occupies no thread.
	 */
	synchronized @Nullable ThreadStack stack() {
		return this.threads.isEmpty() ? null : ThreadStack.of(this.threads.get(0), TaskExecution.class);
	}

	private void stopTimer() {
		if (this.timer != null) {
			this.timer.cancel();
			this.timer = null;
		}
	}

	private synchronized Exception withStack(Exception exception) {
		exception
			.setStackTrace(this.threads.isEmpty() ? new StackTraceElement[0] : this.threads.get(0).getStackTrace());
		return exception;
	}

}
