/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.dashboard;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.mock.web.MockHttpServletResponse;

import io.processhub.FailedReminder;
import io.processhub.ProcessUnavailableException;
import io.processhub.StoredPage;
import io.processhub.StoredProcessInfo;
import io.processhub.StoredQuery;
import io.processhub.TaskOperations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.verifyNoInteractions;

/**
 * Tests for {@link DashboardStore}, through the servlet.
 */
class DashboardStoreTests {

	private final FakeHub hub = new FakeHub();

	@Test
	void filtersAndCursorReachTheHub() throws IOException {
		StoredProcessInfo process = new StoredProcessInfo("a\"", "room", null, true, "n", null, Instant.EPOCH);
		given(this.hub.operations.stored(new StoredQuery("room", "a", null, true, "c", 50)))
			.willReturn(CompletableFuture.completedFuture(new StoredPage<>(List.of(process), "d")));
		MockHttpServletRequest request = request("GET", "/list-stored");
		request.addParameters(Map.of("type", "room", "prefix", "a", "tag", "", "asleep", "true", "cursor", "c"));
		assertThat(serve(request, true).getContentAsString()).isEqualTo(
				"{\"items\":[{\"id\":\"a\\\"\",\"type\":\"room\",\"asleep\":true,\"changedAt\":0}],\"next\":\"d\"}");
	}

	@ParameterizedTest
	@CsvSource({ "POST, /drop-message, true, true, 405", "POST, /repeat-message, true, true, 405",
			"POST, /drop-message, false, false, 403", "POST, /drop-reminder, true, true, 405",
			"POST, /pause-task, true, true, 405", "POST, /resume-task, false, false, 403",
			"GET, /drop-message, false, true, 404", "GET, /stored-state, false, true, 403",
			"GET, /list-messages, true, true, 400", "POST, /drop-dead-letters, true, true, 405",
			"POST, /drop-dead-letters, false, false, 403", "POST, /drop-dead-letters, false, true, 400",
			"POST, /repeat-dead-letters, false, true, 400" })
	void refusedRequestDoesNotReachTheHub(String method, String path, boolean readOnly, boolean fromPage, int status)
			throws IOException {
		MockHttpServletRequest request = request(method, path);
		if (!fromPage) {
			request.removeHeader(DashboardActions.HEADER);
		}
		assertThat(serve(request, readOnly).getStatus()).isEqualTo(status);
		verifyNoInteractions(this.hub.operations);
	}

	@Test
	void failedRemindersAreListedAndChanged() throws IOException {
		FailedReminder reminder = new FailedReminder("a/b", "a", "b", null, "Broken");
		given(this.hub.operations.failedReminders(null))
			.willReturn(CompletableFuture.completedFuture(new StoredPage<>(List.of(reminder), null)));
		given(this.hub.operations.repeatReminder("7")).willReturn(CompletableFuture.completedFuture(true));
		given(this.hub.operations.dropReminder("7")).willReturn(CompletableFuture.completedFuture(false));
		assertThat(serve(request("GET", "/list-reminders"), true).getContentAsString())
			.isEqualTo("{\"items\":[{\"id\":\"a/b\",\"process\":\"a\",\"name\":\"b\",\"error\":\"Broken\"}]}");
		assertThat(serve(request("POST", "/repeat-reminder"), false).getStatus()).isEqualTo(200);
		assertThat(serve(request("POST", "/drop-reminder"), false).getContentAsString()).contains("dropped meanwhile");
	}

	@Test
	void statusSaysWhatBecameOfAChange() {
		given(this.hub.operations.dropMessage(7)).willReturn(CompletableFuture.completedFuture(true))
			.willReturn(CompletableFuture.completedFuture(false))
			.willReturn(new CompletableFuture<>())
			.willReturn(CompletableFuture.failedFuture(new ProcessUnavailableException("orders", null, "Away", null)))
			.willThrow(new IllegalStateException("No table"));
		DashboardStore store = new DashboardStore(false, Duration.ofMillis(10));
		assertThat(Stream.generate(() -> store.change(this.hub.operations, "/drop-message", "7").orElseThrow().status())
			.limit(5)).containsExactly(200, 404, 503, 503, 404);
	}

	@Test
	void pauseThatTheStoreDoesNotSupportIsAConflictWithTheRemedy() throws IOException {
		TaskOperations task = mock();
		given(this.hub.operations.tasks("7")).willReturn(task);
		given(task.pause()).willReturn(CompletableFuture.failedFuture(new IllegalStateException("Implement pauses")));
		MockHttpServletResponse response = serve(request("POST", "/pause-task"), false);
		assertThat(response.getStatus()).isEqualTo(409);
		assertThat(response.getContentAsString()).contains("Implement pauses");
	}

	private static MockHttpServletRequest request(String method, String path) {
		MockHttpServletRequest request = new MockHttpServletRequest(method, path);
		request.setPathInfo(path);
		request.addParameters(Map.of("hub", "orders", "id", "7"));
		request.addHeader(DashboardActions.HEADER, "dashboard");
		return request;
	}

	private MockHttpServletResponse serve(MockHttpServletRequest request, boolean readOnly) throws IOException {
		MockHttpServletResponse response = new MockHttpServletResponse();
		new DashboardServlet(this.hub.hubs, new DashboardFeed(this.hub.hubs), readOnly, false, "").service(request,
				response);
		return response;
	}

}
