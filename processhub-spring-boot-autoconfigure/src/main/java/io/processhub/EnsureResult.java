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
 * The changes that were made to {@linkplain LifecycleOperations#ensure reconcile} a set
 * of processes with their specs. Call {@link #orThrow()} to treat any error as a failure.
 *
 * @param hub the id of the hub
 * @param tag the tag that identifies the set
 * @param started the ids of the missing processes that were started
 * @param restarted the ids of the processes that were restarted with a different argument
 * or different settings
 * @param stopped the ids of the processes that were stopped because they no longer have a
 * spec
 * @param unchanged the ids of the processes that already matched their spec, ignoring
 * metadata
 * @param errors the changes that failed, with their reasons
 * @since 0.1.0
 */
public record EnsureResult(String hub, String tag, Set<String> started, Set<String> restarted, Set<String> stopped,
		Set<String> unchanged, List<ProcessError> errors) {

	public EnsureResult {
		started = Collections.unmodifiableSet(started);
		restarted = Collections.unmodifiableSet(restarted);
		stopped = Collections.unmodifiableSet(stopped);
		unchanged = Collections.unmodifiableSet(unchanged);
		errors = List.copyOf(errors);
	}

	/**
	 * Return whether any process was started, restarted or stopped.
	 * @return whether something has changed
	 */
	public boolean hasChanged() {
		return !this.started.isEmpty() || !this.restarted.isEmpty() || !this.stopped.isEmpty();
	}

	/**
	 * Return this result if it has no errors.
	 * @return this result
	 * @throws ProcessHubException as returned by {@link #failure()}
	 */
	public EnsureResult orThrow() {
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
		return ProcessError.asException(this.hub, "reconciled", this.errors);
	}

}
