/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.actuate.endpoint;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.actuate.endpoint.OperationResponseBody;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;
import org.springframework.util.Assert;

import io.processhub.JournalQuery;
import io.processhub.ProcessNotFoundException;
import io.processhub.core.ProcessHubs;
import io.processhub.diagnostics.HubDiagnostics;
import io.processhub.diagnostics.ProcessJson;

/**
 * Handles the endpoint requests for the report and the journal of one process.
 */
final class InspectionRequestHandler {

	private final ProcessHubs hubs;

	private final StoreRequestHandler store;

	private final boolean showStates;

	InspectionRequestHandler(ProcessHubs hubs, StoreRequestHandler store, boolean showStates) {
		this.hubs = hubs;
		this.store = store;
		this.showStates = showStates;
	}

	WebEndpointResponse<Object> inspect(String hub, String id) {
		return this.store.await(() -> HubDiagnostics.of(this.hubs, hub).processes().inspect(id).toCompletableFuture(),
				(report) -> new WebEndpointResponse<>(
						OperationResponseBody.of(ProcessJson.of(report, this.showStates))));
	}

	WebEndpointResponse<Object> journal(String hub, String id, @Nullable String cursor, @Nullable Integer size) {
		Assert.hasLength(id, "Name the process whose journal to read: 'journal?id=<id>'");
		JournalQuery query = JournalQuery.of(id).after(cursor).withLimit(ProcessPage.sizeOf(size));
		return this.store.await(() -> this.hubs.get(hub).journal(query), (page) -> new WebEndpointResponse<>(
				OperationResponseBody.of(ProcessJson.ofJournal(page, this.showStates))));
	}

	/**
	 * Refuse an id from a path if another process has the same id with a trailing slash,
	 * because Actuator removes that slash before it invokes an operation.
	 */
	void checkUnambiguous(String hub, String id) {
		String other = id + "/";
		Assert.isTrue(!this.hubs.get(hub).contains(other) && !isKnownAsPassivated(hub, other),
				() -> "The path can mean process '%s' or '%s'. Pass the id as a parameter: 'processes?id=<id>'"
					.formatted(id, other));
	}

	private boolean isKnownAsPassivated(String hub, String id) {
		return this.hubs instanceof HubDiagnostics.Source source && source.diagnostics(hub)
			.processes()
			.findPassivated(id)
			.handle((ids, failure) -> failure == null && ids.contains(id))
			.toCompletableFuture()
			.join();
	}

	/**
	 * Return the exception for a process that is not in the registry.
	 */
	ProcessNotFoundException notActive(String hub, String id) {
		String absent = "There is no process '%s' in hub '%s'";
		String reason = !(this.hubs instanceof HubDiagnostics.Source source) ? absent : source.diagnostics(hub)
			.processes()
			.findPassivated(id)
			.thenApply((ids) -> ids.contains(id)
					? "Process '%s' of hub '%s' is passivated. Use 'inspect/<id>' to see it" : absent)
			.exceptionally(
					(failure) -> "Process '%s' of hub '%s' is not active, and the store could not be searched for it")
			.toCompletableFuture()
			.join();
		return new ProcessNotFoundException(hub, id, reason.formatted(id, hub));
	}

}
