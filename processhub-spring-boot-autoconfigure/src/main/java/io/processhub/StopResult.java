/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The outcome of a stop request for each process. Call {@link #orThrow()} to treat any
 * error as a failure.
 *
 * @param hub the id of the hub
 * @param stopped the ids of the processes that were stopped
 * @param errors the processes that were not stopped, with the reasons
 * @since 0.1.0
 */
public record StopResult(String hub, Set<String> stopped, List<ProcessError> errors) {

	public StopResult {
		stopped = Collections.unmodifiableSet(stopped);
		errors = List.copyOf(errors);
	}

	/**
	 * Return this result if it has no errors.
	 * @return this result
	 * @throws ProcessHubException as returned by {@link #failure()}
	 */
	public StopResult orThrow() {
		failure().ifPresent((failure) -> {
			throw failure;
		});
		return this;
	}

	/**
	 * Return the errors as a single exception, whose type and process id are those of the
	 * first error.
	 * @return the exception, or an empty optional if there are no errors
	 */
	public Optional<ProcessHubException> failure() {
		return ProcessError.asException(this.hub, "stopped", this.errors);
	}

}
