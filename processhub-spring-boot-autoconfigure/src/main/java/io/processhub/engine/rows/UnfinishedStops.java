/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.rows;

import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

import io.processhub.StopResult;
import io.processhub.directory.ProcessRecord;
import io.processhub.engine.protocol.FailureCode;
import io.processhub.engine.support.HubContext;
import io.processhub.engine.support.StopResults;
import io.processhub.engine.support.TimeLimit;
import io.processhub.logging.ErrorText;

/**
 * Removes the rows that failed stops have left behind, so that a repeated erasure does
 * not report a process as missing while its state is stored.
 */
public final class UnfinishedStops {

	private static final Duration TIMEOUT = Duration.ofSeconds(10);

	private final HubContext context;

	private final OrphanedRowLookup lookup;

	private final StoredProcesses stored;

	public UnfinishedStops(HubContext context, OrphanedRowLookup lookup, StoredProcesses stored) {
		this.context = context;
		this.lookup = lookup;
		this.stored = stored;
	}

	/**
	 * Remove the remaining rows of the processes that a stop has not found.
	 * @return completes with the result, corrected for the processes that had a row
	 */
	public CompletionStage<StopResult> finish(StopResult result) {
		List<String> missing = StopResults.notFound(result);
		if (missing.isEmpty()) {
			return CompletableFuture.completedStage(result);
		}
		CompletionStage<StopResult> finished = this.lookup.findStopped(missing)
			.thenCompose((records) -> remove(records, result))
			.exceptionally((failure) -> undecided(result, missing, ErrorText.rootMessage(FailureCode.unwrap(failure))));
		return TimeLimit.withTimeout(this.context, finished, TIMEOUT,
				() -> undecided(result, missing, "the store has not responded in time"));
	}

	private CompletionStage<StopResult> remove(List<ProcessRecord> records, StopResult result) {
		List<String> ids = records.stream().map(ProcessRecord::id).toList();
		return this.stored.removeLeftovers(records, TIMEOUT).thenApply((errors) -> {
			Set<String> stopped = new LinkedHashSet<>(ids);
			errors.forEach((error) -> stopped.remove(error.id()));
			return StopResults.replaceErrors(result, ids, new StopResult(result.hub(), stopped, errors));
		});
	}

	private static StopResult undecided(StopResult result, List<String> ids, String reason) {
		return StopResults.markUnavailable(result, ids,
				"The process does not run, but may still have stored state: " + reason);
	}

}
