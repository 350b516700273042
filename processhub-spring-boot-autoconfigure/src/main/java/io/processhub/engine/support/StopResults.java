/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.support;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

import io.processhub.ProcessError;
import io.processhub.StopResult;

/**
 * Combines the results of a stop that was carried out in parts.
 */
public final class StopResults {

	private StopResults() {
	}

	public static StopResult merge(String hub, List<StopResult> parts) {
		Set<String> stopped = new LinkedHashSet<>();
		parts.forEach((part) -> stopped.addAll(part.stopped()));
		return new StopResult(hub, stopped, parts.stream().flatMap((part) -> part.errors().stream()).toList());
	}

	/**
	 * Return the ids of the processes that a stop has not found.
	 */
	public static List<String> notFound(StopResult result) {
		return result.errors()
			.stream()
			.filter((error) -> error.reason() == ProcessError.Reason.NOT_FOUND)
			.map(ProcessError::id)
			.toList();
	}

	/**
	 * Replace the errors of some processes with the reason {@code UNAVAILABLE}.
	 */
	public static StopResult markUnavailable(StopResult result, List<String> ids, String message) {
		List<ProcessError> errors = ids.stream()
			.map((id) -> new ProcessError(id, null, ProcessError.Reason.UNAVAILABLE, message))
			.toList();
		return replaceErrors(result, ids, new StopResult(result.hub(), Set.of(), errors));
	}

	/**
	 * Replace the errors of some processes with the result of a second attempt.
	 */
	public static StopResult replaceErrors(StopResult first, List<String> ids, StopResult second) {
		Set<String> repeated = Set.copyOf(ids);
		Set<String> stopped = new LinkedHashSet<>(first.stopped());
		stopped.addAll(second.stopped());
		List<ProcessError> errors = new ArrayList<>(first.errors());
		errors.removeIf((error) -> repeated.contains(error.id()));
		errors.addAll(second.errors());
		return new StopResult(first.hub(), stopped, errors);
	}

}
