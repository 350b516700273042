/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.actuate.endpoint;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.actuate.endpoint.OperationResponseBody;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;
import org.springframework.core.io.ByteArrayResource;
import org.springframework.util.Assert;
import org.springframework.util.MimeTypeUtils;

import io.processhub.FailedReminder;
import io.processhub.ProcessHubException;
import io.processhub.ProcessHubOperations;
import io.processhub.StoredProcessInfo;
import io.processhub.StoredQuery;
import io.processhub.core.ProcessHubs;
import io.processhub.diagnostics.HubDiagnostics;
import io.processhub.diagnostics.ProcessInspection;
import io.processhub.diagnostics.ReportJson;
import io.processhub.diagnostics.StatusWords;
import io.processhub.store.EntryRefusedException;

/**
 * Handles the endpoint requests that access the database: durable messages, stored
 * processes and diagnostics.
 */
final class StoreRequestHandler {

	static final Duration TIMEOUT = Duration.ofSeconds(10);

	private static final int FORBIDDEN = 403;

	private final boolean showStates;

	private final Duration timeout;

	StoreRequestHandler(boolean showStates, Duration timeout) {
		this.showStates = showStates;
		this.timeout = timeout;
	}

	WebEndpointResponse<Object> messages(ProcessHubs hubs, ProcessHubOperations hub, String status,
			@Nullable String process, @Nullable String cursor, int size) {
		return await(
				() -> StatusWords.listMessages(hub, status, process, cursor, size)
					.thenCompose((page) -> ProcessInspection.explain(hubs, hub.hubId(), page)),
				(page) -> new WebEndpointResponse<>(new MessagesDescriptor(
						page.items().stream().map(MessageDescriptor::of).toList(), page.next())));
	}

	WebEndpointResponse<Object> processes(ProcessHubOperations hub, StoredQuery query) {
		return await(() -> hub.stored(query),
				(page) -> new WebEndpointResponse<>(new StoredProcessesDescriptor(page.items(), page.next())));
	}

	WebEndpointResponse<Object> state(ProcessHubOperations hub, String id) {
		if (!this.showStates) {
			return EndpointResponses.error(FORBIDDEN,
					"States are hidden, as they may hold user data. To show them, set 'processhub.show-states' to 'true'");
		}
		return await(() -> hub.storedState(id), (state) -> state.map(StoreRequestHandler::verbatim)
			.orElseGet(() -> notFound("The store of hub '%s' has no state of '%s'".formatted(hub.hubId(), id))));
	}

	// Return the JSON as it is stored, because parsing it would round decimal numbers
	private static WebEndpointResponse<Object> verbatim(String json) {
		return new WebEndpointResponse<>(new ByteArrayResource(json.getBytes(StandardCharsets.UTF_8)),
				MimeTypeUtils.APPLICATION_JSON);
	}

	WebEndpointResponse<Object> repeat(ProcessHubOperations hub, long id) {
		return change(() -> hub.repeatMessage(id),
				"There is no failed or delayed message %s in hub '%s'".formatted(id, hub.hubId()));
	}

	WebEndpointResponse<Object> drop(ProcessHubOperations hub, long id) {
		return change(() -> hub.dropMessage(id), "There is no message %s in hub '%s'".formatted(id, hub.hubId()));
	}

	WebEndpointResponse<Object> failedReminders(ProcessHubOperations hub, @Nullable String cursor) {
		return await(() -> hub.failedReminders(cursor),
				(page) -> new WebEndpointResponse<>(new RemindersDescriptor(page.items(), page.next())));
	}

	WebEndpointResponse<Object> changeReminder(String id, Function<String, CompletableFuture<Boolean>> change) {
		return change(() -> change.apply(id), "There is no failed reminder '%s'".formatted(id));
	}

	WebEndpointResponse<Object> diagnostics(ProcessHubs hubs, String hub) {
		return await(() -> HubDiagnostics.of(hubs, hub).report().toCompletableFuture(),
				(report) -> new WebEndpointResponse<>(OperationResponseBody.of(ReportJson.of(report))));
	}

	WebEndpointResponse<Object> requests(ProcessHubs hubs, String hub, String id) {
		Assert.hasLength(id, "Name the process whose open requests to list: 'requests/<id>'");
		return await(() -> HubDiagnostics.of(hubs, hub).requests(id).toCompletableFuture(),
				(requests) -> new WebEndpointResponse<>(OperationResponseBody.of(ReportJson.ofRequests(requests))));
	}

	private WebEndpointResponse<Object> change(Supplier<CompletableFuture<Boolean>> request, String missing) {
		return await(request, (found) -> found ? new WebEndpointResponse<>(WebEndpointResponse.STATUS_NO_CONTENT)
				: notFound(missing));
	}

	<T> WebEndpointResponse<Object> await(Supplier<CompletableFuture<T>> request,
			Function<T, WebEndpointResponse<Object>> toResponse) {
		WebEndpointResponse<Object> timedOut = EndpointResponses.error(WebEndpointResponse.STATUS_SERVICE_UNAVAILABLE,
				"The database has not answered in time. It may still carry out the request");
		try {
			return request.get()
				.thenApply(toResponse)
				.completeOnTimeout(timedOut, this.timeout.toMillis(), TimeUnit.MILLISECONDS)
				.join();
		}
		catch (CompletionException ex) {
			if (ex.getCause() instanceof ProcessHubException failure
					&& failure.getCause() instanceof EntryRefusedException refusal) {
				throw new IllegalArgumentException("The database refuses a parameter: " + refusal.getMessage(), ex);
			}
			throw ex;
		}
		catch (IllegalStateException ex) {
			// Respond with 404, because this exception means that no store is configured
			// or that the message table does not exist
			return notFound(String.valueOf(ex.getMessage()));
		}
	}

	private static WebEndpointResponse<Object> notFound(String reason) {
		return EndpointResponses.error(WebEndpointResponse.STATUS_NOT_FOUND, reason);
	}

	/**
	 * A page of durable messages.
	 *
	 * @param messages the messages
	 * @param next the cursor of the next page, or {@code null} if this is the last
	 */
	record MessagesDescriptor(List<MessageDescriptor> messages,
			@Nullable String next) implements OperationResponseBody {

	}

	/**
	 * A page of failed reminders.
	 *
	 * @param reminders the reminders
	 * @param next the cursor of the next page, or {@code null} if this is the last
	 */
	record RemindersDescriptor(List<FailedReminder> reminders, @Nullable String next) implements OperationResponseBody {

	}

	/**
	 * A page of stored processes.
	 *
	 * @param processes the processes
	 * @param next the cursor of the next page, or {@code null} if this is the last
	 */
	record StoredProcessesDescriptor(List<StoredProcessInfo> processes,
			@Nullable String next) implements OperationResponseBody {

	}

}
