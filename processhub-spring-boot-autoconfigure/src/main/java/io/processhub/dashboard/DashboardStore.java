/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.dashboard;

import java.net.HttpURLConnection;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.json.JsonWriter;

import io.processhub.FailedReminder;
import io.processhub.ProcessHubException;
import io.processhub.ProcessHubOperations;
import io.processhub.StoredPage;
import io.processhub.StoredProcessInfo;
import io.processhub.StoredQuery;
import io.processhub.core.ProcessHubs;
import io.processhub.diagnostics.HubDiagnostics;
import io.processhub.diagnostics.MessageReport;
import io.processhub.diagnostics.ProcessInspection;
import io.processhub.diagnostics.ReportJson;
import io.processhub.diagnostics.StatusWords;

/**
 * Handles the dashboard requests that access the database: the overview, durable messages
 * and stored processes.
 */
final class DashboardStore {

	static final Duration TIMEOUT = Duration.ofSeconds(10);

	private static final int PAGE_SIZE = 50;

	private static final JsonWriter<MessageReport> MESSAGE = JsonWriter.of((members) -> {
		// Write a string, because the value may exceed the precision of a JavaScript
		// number
		members.add("id", (message) -> message.info().id()).as(String::valueOf);
		members.add("process", (message) -> message.info().processId());
		members.add("name", (message) -> message.info().name());
		members.add("key", (message) -> message.info().key()).whenNotNull();
		members.add("status", (message) -> message.info().status()).as(Enum::name);
		members.add("sentAt", (message) -> message.info().sentAt()).as(Instant::toEpochMilli);
		members.add("dueAt", (message) -> message.info().dueAt()).whenNotNull().as(Instant::toEpochMilli);
		members.add("attempts", (message) -> message.info().attempts());
		members.add("error", (message) -> message.info().error()).whenNotNull();
		members.add("requester", MessageReport::requester).whenNotNull();
		members.add("requestId", MessageReport::requestId).whenNotNull();
		members.add("reason", MessageReport::reason).whenHasLength();
	});

	private static final JsonWriter<StoredProcessInfo> PROCESS = JsonWriter.of((members) -> {
		members.add("id", StoredProcessInfo::id);
		members.add("type", StoredProcessInfo::type);
		members.add("tag", StoredProcessInfo::tag).whenNotNull();
		members.add("asleep", StoredProcessInfo::asleep);
		members.add("nextReminder", StoredProcessInfo::nextReminder).whenNotNull().as(Instant::toEpochMilli);
		members.add("changedAt", StoredProcessInfo::changedAt).as(Instant::toEpochMilli);
	});

	private static final JsonWriter<FailedReminder> REMINDER = JsonWriter.of((members) -> {
		members.add("id", FailedReminder::id);
		members.add("process", FailedReminder::processId);
		members.add("name", FailedReminder::name);
		members.add("dueAt", FailedReminder::dueAt).whenNotNull().as(Instant::toEpochMilli);
		members.add("error", FailedReminder::error);
	});

	private final boolean showStates;

	private final Duration timeout;

	DashboardStore(boolean showStates, Duration timeout) {
		this.showStates = showStates;
		this.timeout = timeout;
	}

	boolean showsStates() {
		return this.showStates;
	}

	/**
	 * Handle a read-only request.
	 * @param parameters returns a request parameter, or an empty string if it is missing
	 * @return the response, or empty if the path does not refer to the store
	 */
	Optional<DashboardResponse> read(ProcessHubs hubs, ProcessHubOperations hub, String path,
			UnaryOperator<String> parameters) {
		return switch (path) {
			case "/list-messages" -> Optional.of(await(() -> messages(hubs, hub, parameters)));
			case "/list-reminders" -> Optional.of(await(() -> hub.failedReminders(optional(parameters, "cursor"))
				.thenApply((page) -> write(page, REMINDER))));
			case "/list-stored" -> Optional.of(await(() -> processes(hub, parameters)));
			case "/stored-state" ->
				Optional.of(this.showStates ? await(() -> state(hub, parameters.apply("id"))) : DashboardResponse
					.text(HttpURLConnection.HTTP_FORBIDDEN, "States are hidden: 'processhub.show-states' is off."));
			default -> Optional.empty();
		};
	}

	/**
	 * Deliver a durable message or a failed reminder again (redrive), or drop it.
	 * @return the response, or empty if the path names no such action
	 */
	Optional<DashboardResponse> change(ProcessHubOperations hub, String path, String id) {
		return switch (path) {
			case "/repeat-message" ->
				Optional.of(change(() -> hub.repeatMessage(Long.parseLong(id)), "message", "is delivered again"));
			case "/drop-message" ->
				Optional.of(change(() -> hub.dropMessage(Long.parseLong(id)), "message", "was dropped"));
			case "/repeat-reminder" ->
				Optional.of(change(() -> hub.repeatReminder(id), "reminder", "is delivered again"));
			case "/drop-reminder" -> Optional.of(change(() -> hub.dropReminder(id), "reminder", "was dropped"));
			default -> Optional.empty();
		};
	}

	DashboardResponse report(ProcessHubs hubs, String hub) {
		return await(() -> HubDiagnostics.of(hubs, hub)
			.report()
			.thenApply((report) -> DashboardResponse.json(JsonWriter.standard().writeToString(ReportJson.of(report))))
			.toCompletableFuture());
	}

	DashboardResponse requests(ProcessHubs hubs, DashboardRequest request) {
		return await(() -> HubDiagnostics.of(hubs, request.hub())
			.requests(request.parameter("id"))
			.thenApply(ReportJson::ofRequests)
			.thenApply((json) -> DashboardResponse.json(JsonWriter.standard().writeToString(json)))
			.toCompletableFuture());
	}

	private DashboardResponse change(Supplier<CompletableFuture<Boolean>> change, String subject, String done) {
		return await(() -> change.get()
			.thenApply((found) -> DashboardResponse.text(
					found ? HttpURLConnection.HTTP_OK : HttpURLConnection.HTTP_NOT_FOUND,
					"The %s %s.".formatted(subject, found ? done : "was delivered or dropped meanwhile"))));
	}

	private static CompletableFuture<DashboardResponse> messages(ProcessHubs hubs, ProcessHubOperations hub,
			UnaryOperator<String> parameters) {
		return StatusWords
			.listMessages(hub, parameters.apply("status"), optional(parameters, "process"),
					optional(parameters, "cursor"), PAGE_SIZE)
			.thenCompose((page) -> ProcessInspection.explain(hubs, hub.hubId(), page))
			.thenApply((page) -> write(page, MESSAGE));
	}

	private static CompletableFuture<DashboardResponse> processes(ProcessHubOperations hub,
			UnaryOperator<String> parameters) {
		String asleep = optional(parameters, "asleep");
		StoredQuery query = new StoredQuery(
				optional(parameters, "type"), optional(parameters, "prefix"), optional(parameters, "tag"), StatusWords
					.parsePassivated(parameters.apply("status"), (asleep != null) ? Boolean.valueOf(asleep) : null),
				optional(parameters, "cursor"), PAGE_SIZE);
		return hub.stored(query).thenApply((page) -> write(page, PROCESS));
	}

	private static CompletableFuture<DashboardResponse> state(ProcessHubOperations hub, String id) {
		return hub.storedState(id)
			.thenApply((state) -> state.map(DashboardResponse::json)
				.orElse(DashboardResponse.text(HttpURLConnection.HTTP_NOT_FOUND, "It has no saved state.")));
	}

	private static @Nullable String optional(UnaryOperator<String> parameters, String name) {
		String value = parameters.apply(name);
		return value.isEmpty() ? null : value;
	}

	private static <T> DashboardResponse write(StoredPage<T> page, JsonWriter<T> item) {
		return DashboardResponse.json(JsonWriter.<StoredPage<T>>of((members) -> {
			members.add("items", page.items().stream().map(item::write).toList());
			members.add("next", StoredPage::next).whenNotNull();
		}).writeToString(page));
	}

	DashboardResponse await(Supplier<CompletableFuture<DashboardResponse>> request) {
		DashboardResponse timedOut = DashboardResponse.text(HttpURLConnection.HTTP_UNAVAILABLE,
				"The database has not answered in time. It may still carry out the request.");
		try {
			return request.get().completeOnTimeout(timedOut, this.timeout.toMillis(), TimeUnit.MILLISECONDS).join();
		}
		catch (IllegalArgumentException ex) {
			return DashboardResponse.text(HttpURLConnection.HTTP_BAD_REQUEST, ex.getMessage());
		}
		catch (IllegalStateException ex) {
			// Respond with 404, because this exception means that no store is configured
			// or that the message table does not exist
			return DashboardResponse.text(HttpURLConnection.HTTP_NOT_FOUND, ex.getMessage());
		}
		catch (ProcessHubException ex) {
			return DashboardResponse.text(HttpURLConnection.HTTP_UNAVAILABLE, ex.getMessage());
		}
		catch (CompletionException ex) {
			if (ex.getCause() instanceof ProcessHubException failure) {
				return DashboardResponse.text(HttpURLConnection.HTTP_UNAVAILABLE, failure.getMessage());
			}
			throw ex;
		}
	}

}
