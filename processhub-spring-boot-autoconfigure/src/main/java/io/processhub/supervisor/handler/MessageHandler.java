/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor.handler;

import org.jspecify.annotations.Nullable;

import io.processhub.annotation.OnOverflow;
import io.processhub.process.ProcessContext;

/**
 * The handler for one kind of message of a process type. It tracks its recent execution
 * time, which decides whether it is quick enough to run on the thread of a caller.
 * Thread-safe.
 */
public final class MessageHandler {

	private static final long QUICK_NANOS = 100_000;

	/**
	 * After this many consecutive quick invocations, a slow one is treated as an outlier,
	 * and its duration is capped at {@link #OUTLIER_CAP_NANOS}. Its thread may just have
	 * been descheduled, so the next invocation is likely to be quick again.
	 */
	private static final int QUICK_STREAK = 32;

	/**
	 * The cap on the duration of an unusually slow invocation (see {@link #QUICK_STREAK})
	 * when it is added to the average execution time.
	 */
	private static final long OUTLIER_CAP_NANOS = 3 * QUICK_NANOS;

	private static final long UNKNOWN = -1;

	private final Invoker invoker;

	private final boolean readOnly;

	private final boolean asynchronous;

	private final @Nullable OnOverflow overflow;

	private final HandlerMethod method;

	// The exponential moving average of the execution time. Concurrent updates may be
	// lost, which only reduces its precision
	private volatile long recentNanos = UNKNOWN;

	private int quickCount;

	public MessageHandler(Invoker invoker) {
		this(invoker, false);
	}

	/**
	 * Create a handler.
	 * @param readOnly whether the handler leaves the state of the process unchanged
	 */
	public MessageHandler(Invoker invoker, boolean readOnly) {
		this(invoker, readOnly, false, null, HandlerMethod.NONE);
	}

	MessageHandler(Invoker invoker, boolean readOnly, boolean asynchronous, @Nullable OnOverflow overflow,
			HandlerMethod method) {
		this.asynchronous = asynchronous;
		this.method = method;
		this.overflow = overflow;
		this.invoker = invoker;
		this.readOnly = readOnly;
	}

	/**
	 * Return a copy without a recorded execution time. The copy does not run on the
	 * thread of a caller until it has been measured as quick.
	 */
	MessageHandler copy() {
		return new MessageHandler(this.invoker, this.readOnly, this.asynchronous, this.overflow, this.method);
	}

	public HandlerMethod method() {
		return this.method;
	}

	public boolean isReadOnly() {
		return this.readOnly;
	}

	/**
	 * Return whether the handler method suspends, or is declared to return a completion
	 * stage or a {@code Mono}.
	 */
	public boolean isAsynchronous() {
		return this.asynchronous;
	}

	/**
	 * Return the policy of a streaming method for slow subscribers, or {@code null} if it
	 * declares none.
	 */
	public @Nullable OnOverflow overflow() {
		return this.overflow;
	}

	public @Nullable Object handle(Object instance, Object message, ProcessContext context) throws Throwable {
		return this.invoker.invoke(instance, message, context);
	}

	public void recordDuration(long nanos) {
		long recent = this.recentNanos;
		long counted = capOutlier(nanos);
		long updated = (recent == UNKNOWN) ? counted : recent - (recent >> 2) + (counted >> 2);
		if (updated != recent) {
			this.recentNanos = updated;
		}
	}

	private long capOutlier(long nanos) {
		int before = this.quickCount;
		if (nanos < QUICK_NANOS) {
			if (before < QUICK_STREAK) {
				this.quickCount = before + 1;
			}
			return nanos;
		}
		this.quickCount = 0;
		return (before < QUICK_STREAK) ? nanos : Math.min(nanos, OUTLIER_CAP_NANOS);
	}

	public boolean isQuick() {
		long recent = this.recentNanos;
		return recent != UNKNOWN && recent < QUICK_NANOS;
	}

	/**
	 * Invokes the user code for a message.
	 */
	@FunctionalInterface
	public interface Invoker {

		/**
		 * Handle a message.
		 * @return the reply, which may be a {@link java.util.concurrent.CompletionStage},
		 * a {@link DeferredReply}, a reactive type or {@code null}
		 * @throws Throwable any exception from the user code
		 */
		@Nullable Object invoke(Object instance, Object message, ProcessContext context) throws Throwable;

	}

}
