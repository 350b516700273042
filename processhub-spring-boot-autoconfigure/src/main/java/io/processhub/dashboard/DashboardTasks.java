/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.dashboard;

import java.net.HttpURLConnection;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;

import org.springframework.boot.json.JsonWriter;

import io.processhub.TaskOperations;
import io.processhub.core.ProcessHubs;
import io.processhub.diagnostics.HubDiagnostics;

/**
 * Handles the requests of the dashboard's page of tasks.
 */
record DashboardTasks(ProcessHubs hubs, DashboardStore store) {

	DashboardResponse report(DashboardRequest request) {
		return this.store.await(() -> HubDiagnostics.of(this.hubs, request.hub())
			.tasks(request.parameter("id"))
			.thenApply((tasks) -> DashboardResponse.json(JsonWriter.standard().writeToString(tasks.toJson())))
			.toCompletableFuture());
	}

	/**
	 * Pause or resume a task.
	 * @return the response, or empty if the path names no such action
	 */
	Optional<DashboardResponse> change(DashboardRequest request) {
		return switch (request.path()) {
			case "/pause-task" -> Optional
				.of(change(request, TaskOperations::pause, "The task is paused. Its running attempts continue."));
			case "/resume-task" -> Optional.of(change(request, TaskOperations::resume, "The task has been resumed."));
			default -> Optional.empty();
		};
	}

	private DashboardResponse change(DashboardRequest request, Function<TaskOperations, CompletableFuture<Void>> action,
			String confirmation) {
		try {
			return this.store.await(() -> action.apply(this.hubs.get(request.hub()).tasks(request.parameter("id")))
				.thenApply((done) -> DashboardResponse.text(HttpURLConnection.HTTP_OK, confirmation)));
		}
		catch (CompletionException ex) {
			// A custom store does not support pauses
			if (ex.getCause() instanceof IllegalStateException refusal) {
				return DashboardResponse.text(HttpURLConnection.HTTP_CONFLICT, refusal.getMessage());
			}
			throw ex;
		}
	}

}
