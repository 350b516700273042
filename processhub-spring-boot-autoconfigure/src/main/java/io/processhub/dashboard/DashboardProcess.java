/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.dashboard;

import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

import org.springframework.boot.json.JsonWriter;

import io.processhub.JournalQuery;
import io.processhub.core.ProcessHubs;
import io.processhub.diagnostics.HubDiagnostics;
import io.processhub.diagnostics.ProcessInspection;
import io.processhub.diagnostics.ProcessJson;

/**
 * Handles the dashboard requests for the page of one process, and the search for
 * passivated processes.
 */
final class DashboardProcess {

	private final ProcessHubs hubs;

	private final DashboardStore store;

	DashboardProcess(ProcessHubs hubs, DashboardStore store) {
		this.hubs = hubs;
		this.store = store;
	}

	DashboardResponse report(DashboardRequest request) {
		return json(() -> inspection(request).inspect(request.parameter("id"))
			.thenApply((report) -> ProcessJson.of(report, this.store.showsStates())));
	}

	DashboardResponse journal(DashboardRequest request) {
		return json(() -> this.hubs.get(request.hub())
			.journal(JournalQuery.of(request.parameter("id")).after(request.parameters().apply("cursor")))
			.thenApply((page) -> ProcessJson.ofJournal(page, this.store.showsStates())));
	}

	DashboardResponse search(DashboardRequest request) {
		return json(() -> inspection(request).findPassivated(request.parameter("prefix").strip()));
	}

	private ProcessInspection inspection(DashboardRequest request) {
		return HubDiagnostics.of(this.hubs, request.hub()).processes();
	}

	private DashboardResponse json(Supplier<CompletionStage<?>> query) {
		return this.store.await(() -> query.get()
			.thenApply((value) -> DashboardResponse.json(JsonWriter.standard().writeToString(value)))
			.toCompletableFuture());
	}

}
