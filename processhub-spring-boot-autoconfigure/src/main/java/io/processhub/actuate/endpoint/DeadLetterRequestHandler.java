/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.actuate.endpoint;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.actuate.endpoint.OperationResponseBody;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;

import io.processhub.core.ProcessHubs;
import io.processhub.diagnostics.BulkProgress;
import io.processhub.diagnostics.BulkRequest;
import io.processhub.diagnostics.DeadLetterFilter;
import io.processhub.diagnostics.DeadLetters;
import io.processhub.diagnostics.HubDiagnostics;

/**
 * Handles the endpoint requests for dead letters in bulk.
 */
final class DeadLetterRequestHandler {

	static final String REPEAT = "repeat-dead-letters";

	static final String DROP = "drop-dead-letters";

	static final String STOP = "stop-bulk-operation";

	static final Set<String> ACTIONS = Set.of(REPEAT, DROP, STOP);

	private static final Duration START_TIMEOUT = Duration.ofSeconds(2);

	private final ProcessHubs hubs;

	private final StoreRequestHandler store;

	DeadLetterRequestHandler(ProcessHubs hubs, StoreRequestHandler store) {
		this.hubs = hubs;
		this.store = store;
	}

	WebEndpointResponse<Object> summarize(String hub, DeadLetterFilter filter) {
		return this.store.await(
				() -> letters(hub).summarize(filter)
					.thenCompose((summary) -> summary.toJson(HubDiagnostics.of(this.hubs, hub).processes())),
				DeadLetterRequestHandler::ok);
	}

	WebEndpointResponse<Object> start(String hub, String action, DeadLetterFilter filter, @Nullable String confirm,
			@Nullable String rate, String operator) {
		BulkRequest request = BulkRequest
			.parse(DROP.equals(action) ? BulkRequest.Action.DROP : BulkRequest.Action.REPEAT, filter, confirm, rate)
			.by(operator);
		return this.store.await(() -> start(hub, request, START_TIMEOUT), DeadLetterRequestHandler::started);
	}

	WebEndpointResponse<Object> retry(String hub, BulkRequest group) {
		return this.store.await(() -> start(hub, group, StoreRequestHandler.TIMEOUT.minusMillis(500)),
				(progress) -> (progress.status() == BulkProgress.Status.COMPLETED)
						? ok(Map.of("retried", progress.changed())) : started(progress));
	}

	WebEndpointResponse<Object> progress(String hub, @Nullable String id) {
		if (id == null) {
			return this.store.await(() -> letters(hub).active(), (active) -> ok(BulkProgress.listToJson(active)));
		}
		return this.store.await(() -> letters(hub).progress(id), DeadLetterRequestHandler::found);
	}

	WebEndpointResponse<Object> stop(String hub, @Nullable String id) {
		return this.store.await(() -> letters(hub).stop((id != null) ? id : ""), DeadLetterRequestHandler::found);
	}

	private CompletableFuture<BulkProgress> start(String hub, BulkRequest request, Duration timeout) {
		return letters(hub).start(request,
				new CompletableFuture<>().completeOnTimeout(true, timeout.toMillis(), TimeUnit.MILLISECONDS));
	}

	private DeadLetters letters(String hub) {
		return HubDiagnostics.of(this.hubs, hub).deadLetters();
	}

	private static WebEndpointResponse<Object> started(BulkProgress progress) {
		return new WebEndpointResponse<>(OperationResponseBody.of(progress.toJson()), progress.httpStatus());
	}

	private static WebEndpointResponse<Object> found(Optional<BulkProgress> progress) {
		return progress.map((each) -> ok(each.toJson()))
			.orElseGet(() -> EndpointResponses.error(WebEndpointResponse.STATUS_NOT_FOUND,
					"There is no such bulk operation. The progress of an operation is kept for a day"));
	}

	private static WebEndpointResponse<Object> ok(Map<String, Object> json) {
		return new WebEndpointResponse<>(OperationResponseBody.of(json));
	}

}
