/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.dashboard;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

import io.processhub.ProcessHubException;
import io.processhub.ProcessHubOperations;
import io.processhub.ProcessInfo;
import io.processhub.ProcessSpec;
import io.processhub.StateInfo;
import io.processhub.logging.EscapingLog;

/**
 * The details that the dashboard shows for one process.
 *
 * @param process the process
 * @param spec the spec that the process was started with, or {@code null} if it cannot be
 * deserialized on this node
 * @param saved information about the saved state, or {@code null} if none is available
 * @param history the recent events of the process, newest first
 */
record ProcessDetails(ProcessInfo process, @Nullable ProcessSpec spec, @Nullable StateInfo saved,
		List<EventSummary> history) {

	private static final Log logger = EscapingLog.of(ProcessDetails.class);

	private static final Duration STATE_INFO_TIMEOUT = Duration.ofSeconds(1);

	static ProcessDetails of(ProcessHubOperations hub, ProcessInfo process) {
		return new ProcessDetails(process, spec(process), saved(hub, process.id()),
				hub.history(process.id()).stream().map(EventSummary::of).toList());
	}

	private static @Nullable StateInfo saved(ProcessHubOperations hub, String id) {
		try {
			return hub.stateInfo(id).get(STATE_INFO_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS).orElse(null);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
		catch (ExecutionException | TimeoutException ex) {
			logger.debug("The node of process '" + id + "' does not answer", ex);
		}
		return null;
	}

	private static @Nullable ProcessSpec spec(ProcessInfo process) {
		try {
			return process.spec();
		}
		catch (ProcessHubException ex) {
			// Omit the spec, because the class of its argument may be missing on this
			// node
			logger.debug("The spec of process '" + process.id() + "' cannot be read", ex);
			return null;
		}
	}

	/**
	 * Return the simple class name of the argument. The value itself is not shown,
	 * because it may be secret.
	 */
	@Nullable String argumentType() {
		return (this.spec != null && this.spec.argument() != null) ? this.spec.argument().getClass().getSimpleName()
				: null;
	}

}
