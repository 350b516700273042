/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor.handler;

import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/**
 * Runs the continuations of a reactive or suspending handler as part of its message: one
 * at a time, on a worker, and with the propagated values of the message. Clients find the
 * scope in the Reactor context of the handler, with this interface as the key.
 */
public interface HandlerScope extends Executor {

	/**
	 * The key of the current observation in a Reactor context, as defined by Micrometer's
	 * {@code ObservationThreadLocalAccessor}.
	 */
	String OBSERVATION_KEY = "micrometer.observation";

	/**
	 * Return the entries for the Reactor context of the handler.
	 */
	Map<Object, Object> context();

	/**
	 * Record, for deadlock detection, that the handler waits for the reply to a call.
	 * Must be called from a task of this scope.
	 */
	void awaits(CompletableFuture<?> reply);

}
