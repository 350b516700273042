/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor;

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
	static final CallOrigin OUTSIDE = new CallOrigin(0, List.of(), new ThreadLocal<>());

	private final int flags;

	private final List<Bulkhead.Permit> permits;

	private final ThreadLocal<@Nullable CallOrigin> inherited;

	CallOrigin(int flags, List<Bulkhead.Permit> permits, ThreadLocal<@Nullable CallOrigin> inherited) {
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
		try {
			task.run();
		}
		finally {
			this.inherited.set(previous);
		}
	}

}
