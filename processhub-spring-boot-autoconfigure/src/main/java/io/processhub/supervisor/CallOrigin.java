/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor;

import java.lang.ref.WeakReference;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;

import org.jspecify.annotations.Nullable;

/**
 * Identifies the handlers that wait for a call, directly or through other calls.
 * Callbacks on the reply future inherit the origin, so that a {@link Bulkhead} attributes
 * their calls to the same handlers, whichever thread they run on.
 */
public final class CallOrigin {

	/**
	 * The origin of a call that is made outside of any handler.
	 */
	static final CallOrigin OUTSIDE = new CallOrigin(0, List.of(), new ThreadLocal<>(), null);

	private final int flags;

	private final List<Bulkhead.Permit> permits;

	private final ThreadLocal<@Nullable CallOrigin> inherited;

	private final @Nullable Turn turn;

	/**
	 * The message whose handler made the call. The reference is weak, or else processes
	 * that keep calling each other would retain the whole chain of their calls.
	 */
	private final WeakReference<@Nullable Envelope> message;

	CallOrigin(int flags, List<Bulkhead.Permit> permits, ThreadLocal<@Nullable CallOrigin> inherited,
			@Nullable Turn turn) {
		this.turn = turn;
		this.message = new WeakReference<>((turn != null) ? turn.current() : null);
		this.flags = flags;
		this.permits = permits;
		this.inherited = inherited;
	}

	/**
	 * Record that the handlers of this origin wait for a call.
	 * @param reply the future of the reply
	 * @return the {@linkplain Envelope#callers() flags} to send with the call
	 */
	public int recordCall(Future<?> reply) {
		for (Bulkhead.Permit permit : this.permits) {
			permit.recordCall(reply);
		}
		return this.flags;
	}

	/**
	 * Return the id of the calling process if it may be part of a deadlock: the handler
	 * that made the call is still running, and a call from a handler has been queued
	 * behind it. The cell is read without its monitor, because the result only serves as
	 * a hint in an error message.
	 */
	public @Nullable String blockedProcess() {
		Envelope handled = this.message.get();
		if (this.turn == null || handled == null || this.turn.current() != handled) {
			return null;
		}
		Cell cell = this.turn.cell();
		return (!cell.isEmpty() && (cell.callers() & Bulkhead.FROM_HANDLER) != 0) ? cell.id : null;
	}

	/**
	 * Return the turn of the handler that made the call, if that handler is atomic and is
	 * still running.
	 */
	@Nullable Turn atomicTurn() {
		if (this.turn == null || !this.turn.cell().type().states().atomic()) {
			return null;
		}
		synchronized (this.turn.cell()) {
			return (this.turn.current() == this.message.get() && this.turn.atomicHandler() != null) ? this.turn : null;
		}
	}

	/**
	 * Hold a one-way message of a callback until the atomic handler that made the call
	 * has ended.
	 * @return {@code false} if no such handler is running
	 */
	boolean hold(Runnable sendAction, int size) {
		AtomicHandler handler = (this.turn != null) ? this.turn.atomicHandler() : null;
		return handler != null && atomicTurn() != null && handler.hold(sendAction, size);
	}

	/**
	 * Return the task group of the calling process, or {@code null} if the caller is not
	 * a process.
	 */
	public @Nullable Object group() {
		return (this.turn != null) ? this.turn.group() : null;
	}

	/**
	 * Wrap an executor so that calls made by its tasks are attributed to the handlers of
	 * this origin.
	 * @param callbacks the executor for the callbacks of replies
	 * @return the executor to use for the callbacks of a call with this origin
	 */
	public Executor propagateTo(Executor callbacks) {
		return (this == OUTSIDE) ? callbacks : (task) -> callbacks.execute(() -> run(task));
	}

	private void run(Runnable task) {
		CallOrigin previous = this.inherited.get();
		this.inherited.set(this);
		SupervisorContext previousOwner = ThreadOwner.replace((this.turn != null) ? this.turn.cell().context : null);
		try {
			task.run();
		}
		finally {
			ThreadOwner.replace(previousOwner);
			this.inherited.set(previous);
		}
	}

}
