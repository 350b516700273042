/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.dashboard;

import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.json.JsonWriter;

import io.processhub.core.ProcessHubs;
import io.processhub.diagnostics.BulkProgress;
import io.processhub.diagnostics.BulkRequest;
import io.processhub.diagnostics.DeadLetterFilter;
import io.processhub.diagnostics.DeadLetters;
import io.processhub.diagnostics.HubDiagnostics;

/**
 * Handles the dashboard requests for dead letters in bulk.
 */
final class DashboardDeadLetters {

	private static final Duration START_TIMEOUT = Duration.ofMillis(500);

	private final ProcessHubs hubs;

	private final DashboardStore store;

	DashboardDeadLetters(ProcessHubs hubs, DashboardStore store) {
		this.hubs = hubs;
		this.store = store;
	}

	DashboardResponse summarize(DashboardRequest request) {
		return this.store.await(() -> letters(request).summarize(filter(request))
			.thenCompose((summary) -> summary.toJson(HubDiagnostics.of(this.hubs, request.hub()).processes()))
			.thenApply(DashboardDeadLetters::json));
	}

	DashboardResponse progress(DashboardRequest request) {
		if (request.parameter("id").isEmpty()) {
			return this.store
				.await(() -> letters(request).active().thenApply((active) -> json(BulkProgress.listToJson(active))));
		}
		return this.store
			.await(() -> letters(request).progress(request.parameter("id")).thenApply(DashboardDeadLetters::found));
	}

	/**
	 * Start or stop a bulk operation.
	 * @return the response, or empty if the path names no such action
	 */
	Optional<DashboardResponse> change(DashboardRequest request) {
		return switch (request.path()) {
			case "/repeat-dead-letters" ->
				Optional.of(this.store.await(() -> start(request, BulkRequest.Action.REPEAT)));
			case "/drop-dead-letters" -> Optional.of(this.store.await(() -> start(request, BulkRequest.Action.DROP)));
			case "/retry-messages" -> Optional.of(this.store.await(() -> retry(request)));
			case "/stop-bulk-operation" -> Optional.of(this.store
				.await(() -> letters(request).stop(request.parameter("id")).thenApply(DashboardDeadLetters::found)));
			default -> Optional.empty();
		};
	}

	private CompletableFuture<DashboardResponse> start(DashboardRequest request, BulkRequest.Action action) {
		BulkRequest bulk = BulkRequest.parse(action, filter(request), request.parameters().apply("confirm"),
				request.parameters().apply("rate"));
		return letters(request).start(bulk.by(request.operator()), after(START_TIMEOUT))
			.thenApply((progress) -> json(progress.toJson()));
	}

	private CompletableFuture<DashboardResponse> retry(DashboardRequest request) {
		BulkRequest group = BulkRequest.forGroup(request.parameter("status"), request.parameter("message"),
				request.parameter("exception"));
		return letters(request).start(group.by(request.operator()), after(DashboardStore.TIMEOUT.minusMillis(500)))
			.thenApply((progress) -> {
				String text = progress.changed() + ((progress.changed() == 1) ? " message is" : " messages are")
						+ " delivered again." + (progress.isActive() ? " The others follow in the background." : "");
				return DashboardResponse.text(progress.httpStatus(),
						Objects.requireNonNullElse(progress.reason(), text));
			});
	}

	private DeadLetters letters(DashboardRequest request) {
		return HubDiagnostics.of(this.hubs, request.hub()).deadLetters();
	}

	private static CompletableFuture<?> after(Duration timeout) {
		return new CompletableFuture<>().completeOnTimeout(true, timeout.toMillis(), TimeUnit.MILLISECONDS);
	}

	private static DeadLetterFilter filter(DashboardRequest request) {
		Function<String, @Nullable String> values = request.parameters();
		return DeadLetterFilter.parse(values.apply("cause"), values.apply("message"), values.apply("exception"),
				values.apply("process"), values.apply("error"), values.apply("before"));
	}

	private static DashboardResponse found(Optional<BulkProgress> progress) {
		return progress.map((each) -> json(each.toJson()))
			.orElse(DashboardResponse.text(HttpURLConnection.HTTP_NOT_FOUND, "There is no such bulk operation."));
	}

	private static DashboardResponse json(Map<String, Object> json) {
		return DashboardResponse.json(JsonWriter.standard().writeToString(json));
	}

}
