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
import java.util.stream.Stream;

import com.jayway.jsonpath.JsonPath;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import io.processhub.HubNode;
import io.processhub.ProcessInfo;
import io.processhub.core.ProcessHubs;
import io.processhub.diagnostics.DeadLetterFilter;
import io.processhub.diagnostics.DeadLetterSummary;
import io.processhub.diagnostics.HubDiagnostics;
import io.processhub.diagnostics.MessageReport;
import io.processhub.diagnostics.ProcessInspection;
import io.processhub.diagnostics.ProcessJson;
import io.processhub.diagnostics.ProcessReport;
import io.processhub.process.RequestOptions;
import io.processhub.workflow.Clerk.Receipt;
import io.processhub.workflow.Clerk.Work;
import io.processhub.workflow.Jobs.Item;
import io.processhub.workflow.Jobs.Job;

import static io.processhub.workflow.Steps.throwing;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

/**
 * Tests for {@link ProcessInspection}.
 */
@ExtendWith(OutputCaptureExtension.class)
class ProcessInspectionTests extends AbstractWorkflowTests {

	@Autowired
	private ProcessHubs hubs;

	@Test
	void failingRequestAndItsMessageAndTheLogNameEachOther(CapturedOutput output) {
		advance(11);
		this.steps.on("a", throwing(new IOException("Bank is closed")));
		request("task", "a");
		MessageReport row = inspection().explain(messages()).toCompletableFuture().join().get(0);
		assertThat(row.requester()).isEqualTo(REQUESTER);
		assertThat(row.requestId()).isEqualTo(read(REQUESTER, "$.requests[0].id"));
		assertThat(message()).contains(entry("status", "retrying"), entry("id", String.valueOf(row.info().id())),
				entry("dueAt", String.valueOf(row.info().dueAt())));
		assertThat(message().get("error")).asString().contains("Bank is closed");
		assertThat(output).contains(
				"message %d (Jobs.Job, request %s of '%s')".formatted(row.info().id(), row.requestId(), REQUESTER));
	}

	@Test
	void requestToAMistypedIdIsExplainedAndLoggedOnce(CapturedOutput output) {
		ask(REQUESTER, (context) -> context.request("sotred-1", new Work("a"), Duration.ofHours(1)));
		advance(200);
		assertThat(message()).containsEntry("status", "stuck");
		assertThat(message().get("reason")).asString().startsWith("Process 'sotred-1' does not exist");
		assertThat(this.<String>read("sotred-1", "$.status")).isEqualTo("absent");
		assertThat(this.<String>read("sotred-1", "$.messages[0].requester")).isEqualTo(REQUESTER);
		assertThat(output).containsOnlyOnce("of 'stored-requester') waits for process 'sotred-1'");
	}

	@Test
	void largeRequestIsFoundInTheLongQueueOfAPausedTask() {
		this.hub.tasks("Jobs.Job").pause().join();
		IntStream.range(0, 700).forEach((i) -> this.hub.submit(new Job("before")));
		advance(2);
		request("task", "a".repeat(20_000));
		ask("stored-other", (context) -> context.request(new Job("after")));
		assertThat(message()).contains(entry("status", "paused"), entry("requester", REQUESTER));
	}

	@Test
	void requestWithoutAFailureHandlerLeadsToItsDeadLetter() {
		this.steps.on("a", throwing(new IOException()));
		ask(REQUESTER, (context) -> context.request(new Item("a")));
		advance(50);
		assertThat(message()).contains(entry("status", "dead"), entry("attempts", 3));
	}

	@Test
	void runningAttemptIsShownWithItsDuration(@Autowired Jobs jobs) {
		CompletableFuture<Receipt> result = jobs.nextResult();
		ask(REQUESTER, (context) -> context.request(new Jobs.Pending("a")));
		advance(5);
		Map<String, Object> message = message();
		result.complete(new Receipt("a"));
		assertThat(message).contains(entry("status", "running"), entry("runningMillis", 5000L));
	}

	@Test
	void replyWhoseHandlerFailsIsTheCause() {
		this.steps.on("reply a", throwing(new IOException("Bug")));
		request("task", "a");
		assertThat(message()).contains(entry("name", "Jobs.Job (reply)"), entry("status", "retrying"));
	}

	@Test
	void requestToAChildWaitsForItsResultWithoutAMessage() {
		ask(REQUESTER, (context) -> context.request("stored-child", new Work("a"),
				RequestOptions.named("a").untilComplete().timeout(Duration.ofDays(1))));
		assertThat(this.<Map<String, Object>>read(REQUESTER, "$.requests[0]"))
			.contains(entry("status", "awaiting-result"), entry("requestName", "a"), entry("recipient", "stored-child"))
			.containsKey("deadline")
			.doesNotContainKey("message");
		assertThat(this.<Integer>read(REQUESTER, "$.openRequests")).isOne();
		assertThat(messages()).isEmpty();
	}

	@Test
	void passivatedProcessIsFoundAndShownWithoutItsContents() {
		ask(REQUESTER, (context) -> {
			context.complete(new Receipt("secret"));
			context.remind("expiry", Duration.ofDays(1), "secret");
		});
		advance(200);
		ProcessReport report = inspection().inspect(REQUESTER).toCompletableFuture().join();
		assertThat(ProcessJson.of(report, false)).containsEntry("status", "passivated")
			.containsKey("result")
			.asString()
			.doesNotContain("secret");
		assertThat(ProcessJson.of(report, true).get("result")).asString().contains("secret");
		assertThat(this.<List<String>>read(REQUESTER, "$.reminders[*].name")).containsExactly("expiry");
		assertThat(Stream.of("stored-r", REQUESTER, "stored-a")
			.map((prefix) -> inspection().findPassivated(prefix).toCompletableFuture().join()))
			.containsExactly(List.of(REQUESTER), List.of(REQUESTER), List.of());
		assertThat(this.hub.contains(REQUESTER)).isFalse();
	}

	@Test
	void reportDuringAnOutageOmitsUnknownValues() {
		log(REQUESTER);
		ProcessReport report = inspection().inspect(REQUESTER).toCompletableFuture().join();
		ProcessInfo lost = mock();
		given(lost.instance()).willReturn(this.hub.lookup(REQUESTER).orElseThrow().instance());
		given(lost.node()).willReturn(new HubNode("43129f8d", "43129f8d"));
		assertThat(ProcessJson
			.of(new ProcessReport(REQUESTER, report.time(), lost, report.stored(), List.of(), List.of()), false))
			.containsEntry("status", "unreachable")
			.containsEntry("node", this.hub.localNode().name());
		assertThat(ProcessJson.of(new ProcessReport(REQUESTER, report.time(), lost, null, List.of(), List.of()), false))
			.doesNotContainKeys("stored", "node");
	}

	@Test
	void deadLetterOfATaskHasTheNameOfTheTask() {
		this.steps.on("a", Steps.throwing(new IllegalStateException()));
		this.hub.submit(new Jobs.Job("a")).join();
		advance(50);
		DeadLetterSummary summary = HubDiagnostics.of(this.hubs, this.hub.hubId())
			.deadLetters()
			.summarize(DeadLetterFilter.parse(null, null, null, "Jobs.Job", null, null))
			.join();
		assertThat(JsonPath.<List<String>>read(summary.toJson(inspection()).toCompletableFuture().join(),
				"$.letters[*].task"))
			.containsExactly("Jobs.Job");
	}

	private Map<String, Object> message() {
		return read(REQUESTER, "$.requests[0].message");
	}

	private <T> T read(String id, String path) {
		return JsonPath.read(ProcessJson.of(inspection().inspect(id).toCompletableFuture().join(), false), path);
	}

	private ProcessInspection inspection() {
		this.tester.awaitQuiet();
		return HubDiagnostics.of(this.hubs, this.hub.hubId()).processes();
	}

}
