/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor.persistence;

import java.util.Set;
import java.util.concurrent.Executor;

import org.jspecify.annotations.Nullable;

import io.processhub.ProcessUnavailableException;
import io.processhub.cluster.PayloadCodec;
import io.processhub.logging.EscapingLog;
import io.processhub.memory.MemoryBudget;
import io.processhub.propagation.Propagation;
import io.processhub.state.StoreFailures;
import io.processhub.time.HubScheduler;

/**
 * The collaborators that the persistence objects of one supervisor share.
 *
 * @param hub the hub id
 * @param codec the codec for replies
 * @param scheduler the source of time
 * @param workers the executor for the callbacks that the application adds to futures
 * @param changed the ids of the processes whose periodic checkpoint is out of date
 * @param memory the budget for buffered output
 * @param propagation gives the callbacks of futures the thread-local values of the
 * handler
 */
public record PersistenceContext(String hub, PayloadCodec codec, HubScheduler scheduler, Executor workers,
		Set<String> changed, MemoryBudget memory, Propagation propagation) {

	/**
	 * Return a copy with the workers and the memory budget of one process type.
	 */
	public PersistenceContext with(Executor workers, MemoryBudget memory) {
		return new PersistenceContext(this.hub, this.codec, this.scheduler, workers, this.changed, memory,
				this.propagation);
	}

	/**
	 * Prefix a message with the hub and the process that it is about.
	 */
	public String describe(String id, String message) {
		return "Hub '%s', process '%s': %s".formatted(this.hub, EscapingLog.escape(id), message);
	}

	/**
	 * Create the exception for a call that a process could not complete.
	 */
	public ProcessUnavailableException unavailable(String id, String reason, @Nullable Throwable cause) {
		return new ProcessUnavailableException(this.hub, id, describe(id, reason), cause);
	}

	/**
	 * Create the exception for a call whose own changes could not be saved.
	 */
	ProcessUnavailableException saveFailed(String id, String reason, Throwable cause) {
		return StoreFailures.toException(this.hub, id, describe(id, reason), cause);
	}

}
