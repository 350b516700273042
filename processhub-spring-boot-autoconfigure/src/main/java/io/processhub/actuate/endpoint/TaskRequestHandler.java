/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.actuate.endpoint;

import java.net.HttpURLConnection;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.actuate.endpoint.OperationResponseBody;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;
import org.springframework.util.StringUtils;

import io.processhub.ProcessHubOperations;
import io.processhub.core.ProcessHubs;
import io.processhub.diagnostics.HubDiagnostics;

/**
 * Handles the endpoint requests that inspect, pause and resume tasks.
 */
record TaskRequestHandler(StoreRequestHandler store) {

	static final String PAUSE = "pause-task";

	static final String RESUME = "resume-task";

	WebEndpointResponse<Object> report(ProcessHubs hubs, String hub, String name) {
		return this.store.await(() -> HubDiagnostics.of(hubs, hub).tasks(name).toCompletableFuture(),
				(tasks) -> new WebEndpointResponse<>(OperationResponseBody.of(tasks.toJson())));
	}

	WebEndpointResponse<Object> change(ProcessHubOperations hub, String action, @Nullable String name,
			@Nullable String node) {
		if (!StringUtils.hasText(name) || node != null) {
			throw new IllegalArgumentException("Set 'id' to the name of the task, and nothing else");
		}
		try {
			CompletableFuture<Void> changed = PAUSE.equals(action) ? hub.tasks(name).pause() : hub.tasks(name).resume();
			return this.store.await(() -> changed,
					(done) -> new WebEndpointResponse<>(WebEndpointResponse.STATUS_NO_CONTENT));
		}
		catch (IllegalStateException ex) {
			// The hub has no message table, or has nodes that would ignore the pause
			return EndpointResponses.error(HttpURLConnection.HTTP_CONFLICT, String.valueOf(ex.getMessage()));
		}
		catch (CompletionException ex) {
			// A custom store does not support pauses
			if (ex.getCause() instanceof IllegalStateException refusal) {
				return EndpointResponses.error(HttpURLConnection.HTTP_CONFLICT, String.valueOf(refusal.getMessage()));
			}
			throw ex;
		}
	}

}
