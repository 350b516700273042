/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.workflow;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

import com.jayway.jsonpath.JsonPath;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.beans.factory.annotation.Autowired;

import io.processhub.MessageInfo;
import io.processhub.core.ProcessHubs;
import io.processhub.diagnostics.BulkProgress;
import io.processhub.diagnostics.BulkRequest;
import io.processhub.diagnostics.DeadLetterFilter;
import io.processhub.diagnostics.DeadLetterSummary;
import io.processhub.diagnostics.HubDiagnostics;
import io.processhub.diagnostics.ReportJson;
import io.processhub.diagnostics.StatusWords;
import io.processhub.store.ProcessStore;
import io.processhub.store.StoredMessage;
import io.processhub.workflow.Clerk.Declined;
import io.processhub.workflow.Clerk.Work;
import io.processhub.workflow.Jobs.Job;
import io.processhub.workflow.Jobs.Paced;

import static io.processhub.workflow.Steps.throwing;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;
import static org.assertj.core.api.Assertions.tuple;

/**
 * Tests for the open requests and the task backlogs in the {@link HubDiagnostics}.
 */
class WorkflowDiagnosticsTests extends AbstractWorkflowTests {

	@Autowired
	private ProcessHubs hubs;

	@Test
	void openRequestsAreListedWithoutActivatingTheProcess() {
		ask(REQUESTER, (context) -> context.request("absent", new Work("a"), Duration.ofSeconds(5)));
		advance(2);
		this.steps.once("b", throwing(new IOException()));
		request("task", "b");
		assertThat(requests(REQUESTER)).extracting("recipient", "ageMillis", "timeoutReported")
			.containsExactly(tuple("absent", 2000L, false), tuple("processhub.task:Jobs.Job:", 0L, false));
		advance(198);
		assertThat(requests(REQUESTER)).extracting("recipient", "ageMillis", "timeoutReported")
			.containsExactly(tuple("absent", 200_000L, true));
		assertThat(this.hub.contains(REQUESTER)).isFalse();
		assertThat(requests("stored-unknown")).isEmpty();
	}

	@Test
	void tasksAreCountedByStatus() {
		this.steps.on("failing", throwing(new IOException()));
		this.steps.on("declined", throwing(new Declined()));
		submit(5, new Job("failing", "acme"));
		submit(2, new Job("declined"));
		this.hub.submit(new Job("later"), DURABLE.after(Duration.ofHours(1)));
		assertThat(task("Jobs.Job"))
			.contains(entry("waiting", 0L), entry("delayed", 1L), entry("retrying", 5L), entry("dead", 2L),
					entry("capped", List.of()))
			.doesNotContainKey("oldestAgeMillis");
		assertThat(task("Jobs.Booking")).containsEntry("waiting", 0L);
		assertThat(problems()).anyMatch((text) -> text.startsWith("5 of 7 "));
	}

	@Test
	void queuedTaskIsListedWithItsRequesterAndLastError() {
		this.steps.on("a", throwing(new IOException("Unavailable")));
		request("task", "a");
		Object overview = diagnostics().tasks("Jobs.Job").toCompletableFuture().join().toJson();
		assertThat(JsonPath.<List<Object>>read(overview, "$.tasks[*].queued[*]"))
			.extracting("requester", "status", "error")
			.containsExactly(tuple(REQUESTER, "retrying", "java.io.IOException: Unavailable"));
		advance(12);
		assertThat(task("Jobs.Job")).containsEntry("oldestRetryingAgeMillis", 12_000L);
	}

	@Test
	void pausedTaskIsReportedAndIsNoProblem() {
		this.hub.tasks("Jobs.Job").pause().join();
		submit(5, new Job("held"));
		assertThat(task("Jobs.Booking")).containsEntry("paused", false);
		advance(70);
		assertThat(task("Jobs.Job")).contains(entry("waiting", 5L), entry("paused", true), entry("stalled", false));
	}

	@ParameterizedTest
	@CsvSource({ "dead, io.processhub.workflow.Clerk$Declined", "FAILED, io.processhub.workflow.Clerk$Declined",
			"retrying, java.io.IOException" })
	void groupIsRetried(String status, String exception) {
		this.steps.on("a", throwing(status.equals("retrying") ? new IOException() : new Declined()));
		this.hub.submit(new Job("later"), DURABLE.after(Duration.ofHours(1)));
		submit(3, new Job("a"));
		this.steps.clear();
		assertThat(StatusWords.listMessages(this.hub, status, null, null, 1).join().items())
			.extracting(MessageInfo::attempts)
			.containsExactly(1);
		assertThat(run(BulkRequest.forGroup(status, "Jobs.Job", exception)).changed()).isEqualTo(3);
		assertThat(messages()).extracting(MessageInfo::attempts).containsExactly(0);
	}

	@Test
	void bulkDropClosesTheRequestsOfDeadLetters() {
		this.steps.on("a", throwing(new IOException()));
		ask(REQUESTER, (context) -> context.request("stored-1", "a"));
		advance(5);
		assertThat(requests(REQUESTER)).hasSize(1);
		dropAll();
		assertThat(requests(REQUESTER)).isEmpty();
		assertThat(messages()).isEmpty();
	}

	@Test
	void bulkDropReachesTheFailureHandler(@Autowired ProcessStore store) {
		request("missing", "a");
		StoredMessage message = store.messages().find(this.hub.hubId(), messages().get(0).id()).orElseThrow();
		store.messages().fail(this.hub.hubId(), message, 1, "error", null);
		dropAll();
		assertThat(log(REQUESTER)).containsExactly("ask", "unknown a");
	}

	@Test
	void backlogThatAdvancesIsNotAProblem() {
		submit(200, new Paced("a"));
		assertThat(problems()).isEmpty();
		advance(80);
		assertThat(problems()).isEmpty();
		assertThat(task("Jobs.Paced")).contains(entry("oldestAgeMillis", 80_000L), entry("stalled", false));
		assertThat((Double) task("Jobs.Paced").get("attemptsPerSecond")).isBetween(1.9, 2.1);
	}

	@Test
	void declinedRequestsAreNotAProblem() {
		this.steps.on("a", throwing(new Declined()));
		IntStream.range(0, 10).forEach((i) -> request("task", "a"));
		assertThat(problems()).isEmpty();
	}

	private void dropAll() {
		DeadLetterSummary seen = diagnostics().deadLetters().summarize(DeadLetterFilter.ALL).join();
		Map<String, Object> json = seen.toJson(diagnostics().processes()).toCompletableFuture().join();
		assertThat(JsonPath.<List<String>>read(json, "$.letters[*].requester")).containsExactly(REQUESTER);
		run(BulkRequest.parse(BulkRequest.Action.DROP, DeadLetterFilter.ALL, seen.selection().toString(), null));
	}

	private BulkProgress run(BulkRequest request) {
		return diagnostics().deadLetters().start(request, new CompletableFuture<>()).join();
	}

	private void submit(int count, Object task) {
		IntStream.range(0, count).forEach((i) -> this.hub.submit(task));
		this.tester.awaitQuiet();
	}

	private List<Map<String, Object>> requests(String id) {
		return JsonPath.read(ReportJson.ofRequests(diagnostics().requests(id).toCompletableFuture().join()),
				"$.requests");
	}

	private Map<String, Object> task(String name) {
		return this.<List<Map<String, Object>>>read("$.tasks[?(@.name == '" + name + "')]").get(0);
	}

	private List<String> problems() {
		return read("$.problems[*].text");
	}

	private <T> T read(String path) {
		return JsonPath.read(ReportJson.of(diagnostics().report().toCompletableFuture().join()), path);
	}

	private HubDiagnostics diagnostics() {
		this.tester.awaitQuiet();
		return HubDiagnostics.of(this.hubs, this.hub.hubId());
	}

}
