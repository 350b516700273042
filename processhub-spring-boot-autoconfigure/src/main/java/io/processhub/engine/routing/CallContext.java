/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.routing;

import java.util.concurrent.Executor;

import io.processhub.propagation.Propagation;
import io.processhub.supervisor.ProcessSupervisor;

/**
 * The collaborators that every {@link CallFuture} of a hub needs.
 *
 * @param hubId the hub id
 * @param continuations runs the callbacks that user code attaches to a future
 * @param supervisor tracks which processes on this node are waiting for each other
 * @param deadlockDetector detects deadlocks between processes on different nodes
 * @param propagation gives the callbacks the thread-local values of the caller
 * @param journaled the process types that keep a journal
 */
public record CallContext(String hubId, Executor continuations, ProcessSupervisor supervisor,
		DeadlockDetector deadlockDetector, Propagation propagation, JournaledTypes journaled) {

}
