/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.workflow;

import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.function.Consumer;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import io.processhub.MessageInfo;
import io.processhub.MessageQuery;
import io.processhub.MessageStatus;
import io.processhub.ProcessSpec;
import io.processhub.process.ProcessContext;
import io.processhub.process.RequestOptions;
import io.processhub.workflow.Clerk.Work;
import io.processhub.workflow.Jobs.Job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.awaitility.Awaitility.await;

/**
 * Tests for requests with {@link RequestOptions}. A {@link Clerk} logs a cancellation as
 * "aborted" if an attempt had begun, and otherwise as "prevented".
 */
@Timeout(120)
class RequestCancellationTests extends AbstractWorkflowTests {

	private static final RequestOptions STEP = RequestOptions.named("step");

	@ParameterizedTest
	@ValueSource(strings = { "task", "stored-1", "plain-1" })
	void cancellationCoversOnlyEarlierRequestsWithItsName(String recipient) {
		ask(REQUESTER, (context) -> {
			request(context, recipient, "a", STEP);
			request(context, recipient, "b", STEP);
			request(context, recipient, "other", RequestOptions.named("other"));
			context.cancelRequest("step");
			request(context, recipient, "later", STEP);
		});
		assertEndsWith("prevented a", "prevented b", "reply other", "reply later");
		assertThat(this.steps.runs("a")).isEmpty();
	}

	@ParameterizedTest
	@ValueSource(strings = { "task", "stored-1", "plain-1" })
	void cancelledRequestIsNotRetried(String recipient) {
		requestFailing(recipient, STEP);
		ask("stored-stranger", (context) -> context.cancelRequest("step"));
		advance(12);
		cancel();
		assertEndsWith("aborted a");
		assertThat(this.steps.runs("a")).hasSize(2)
			.extracting(Steps.Run::key)
			.containsOnly(UUID.fromString(this.steps.runs("a").get(0).key()).toString());
	}

	@Test
	void replyThatIsAlreadyStoredWins() {
		CompletableFuture<Void> gate = new CompletableFuture<>();
		this.steps.on("a", (run) -> gate.get());
		call((context) -> context.request(new Job("a"), STEP));
		ask(REQUESTER, (context) -> {
			gate.complete(null);
			await().until(() -> this.hub.messages(MessageQuery.of(MessageStatus.WAITING))
				.join()
				.items()
				.stream()
				.anyMatch((message) -> message.name().endsWith("(reply)")));
			context.cancelRequest("step");
		});
		assertEndsWith("reply a");
	}

	@Test
	void runningTaskIsInterrupted() {
		CompletableFuture<Void> running = new CompletableFuture<>();
		this.steps.on("a", (run) -> {
			running.complete(null);
			new CountDownLatch(1).await();
		});
		call((context) -> context.request(new Job("a"), STEP));
		running.join();
		cancel();
		assertEndsWith("aborted a");
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void cancellationDoesNotWaitForABusyRecipient(boolean checkpoint) {
		CompletableFuture<Void> running = new CompletableFuture<>();
		CompletableFuture<Void> reported = new CompletableFuture<>();
		this.steps.on("aborted a", (run) -> reported.complete(null));
		this.steps.on("a", (run) -> {
			if (checkpoint) {
				run.context().checkpoint().join();
			}
			running.complete(null);
			reported.get();
		});
		call((context) -> List.of("a", "b").forEach((name) -> request(context, "stored-1", name, STEP)));
		running.join();
		cancel();
		assertEndsWith("aborted a", "prevented b");
		assertThat(log("stored-1")).containsExactly("a");
	}

	@ParameterizedTest
	@CsvSource({ "task, 5, aborted a, 1", "task, 10, aborted a, 1", "stored-1, 20, aborted a, 2",
			"missing, 100, prevented a, 0" })
	void timeoutCancelsTheRequest(String recipient, int seconds, String outcome, int runs) {
		requestFailing(recipient, STEP.timeout(Duration.ofSeconds(seconds)).cancelOnTimeout());
		advance(seconds + 2);
		assertEndsWith(outcome);
		assertThat(this.steps.runs("a")).hasSize(runs);
	}

	@Test
	void replyDeletesTheCancellingTimeout() {
		ask(REQUESTER, (context) -> context.request(new Job("a"), STEP.timeout(Duration.ofDays(1)).cancelOnTimeout()));
		assertEndsWith("reply a");
	}

	@Test
	void requestThatHasTimedOutIsNotCountedAndFailsOnlyOnce() {
		requestFailing("task", STEP.timeout(Duration.ofSeconds(1)));
		advance(3);
		ask(REQUESTER, (context) -> assertThat(context.openRequests()).isZero());
		cancel();
		assertEndsWith("unknown a");
	}

	@Test
	void deadLetterIsCancelled() {
		this.steps.on("a", Steps.throwing(new IllegalStateException("On purpose")));
		ask(REQUESTER, (context) -> context.request("stored-1", "a", STEP));
		advance(30);
		assertThat(messages()).extracting(MessageInfo::status).containsExactly(MessageStatus.FAILED);
		cancel();
		assertEndsWith();
	}

	@ParameterizedTest
	@ValueSource(ints = { 0, 120 })
	void deletionOfTheRequesterCancelsOnlyItsRequestsWithOptions(int idleSeconds) {
		ask(REQUESTER, (context) -> {
			request(context, "missing", "a", STEP);
			request(context, "missing", "a", STEP.timeout(Duration.ofDays(1)));
			context.request("missing", new Work("plain"));
		});
		advance(idleSeconds);
		this.hub.stop(REQUESTER).join().orThrow();
		ask(REQUESTER, (context) -> request(context, "missing", "successor", STEP));
		this.hub.start(ProcessSpec.of("missing", "stored")).join().orThrow();
		advance(2);
		assertEndsWith("reply successor");
		assertThat(log("missing")).containsExactly("plain", "successor");
	}

	@Test
	void largeFanOutIsCountedAndCancelled() {
		List<Integer> counts = new CopyOnWriteArrayList<>();
		this.steps.on("prevented a", (run) -> counts.add(run.context().openRequests()));
		ask(REQUESTER, (context) -> {
			IntStream.range(0, 1001)
				.forEach((i) -> request(context, "missing", "a", RequestOptions.named("step " + i / 2)));
			int remaining = context.openRequests();
			counts.add(remaining);
			context.cancelRequest("step 7");
		});
		assertThat(counts).containsExactly(1001, 1000, 999);
		this.hub.stop(REQUESTER).join().orThrow();
		advance(2);
		assertThat(messages()).isEmpty();
	}

	@Test
	void misuseIsRefusedWithTheRemedy() {
		ask(REQUESTER, (context) -> {
			assertThatIllegalArgumentException().isThrownBy(() -> context.request(new Job("a"), STEP.cancelOnTimeout()))
				.withMessageContaining("add timeout");
			assertThatIllegalArgumentException().isThrownBy(() -> context.request(new Job("a"), STEP.untilComplete()))
				.withMessageContaining("send the request to a process");
		});
		assertThatIllegalStateException()
			.isThrownBy(() -> this.steps.runs("ask").get(0).context().cancelRequest("step"))
			.withMessageContaining("on the thread of a handler");
		assertEndsWith();
	}

	private void requestFailing(String recipient, RequestOptions options) {
		this.steps.on("a", Steps.throwing(new IllegalStateException("On purpose")));
		ask(REQUESTER, (context) -> request(context, recipient, "a", options));
	}

	static void request(ProcessContext context, String recipient, String name, RequestOptions options) {
		if (recipient.equals("task")) {
			context.request(new Job(name), options);
		}
		else {
			context.request(recipient, new Work(name), options);
		}
	}

	private void call(Consumer<ProcessContext> handler) {
		this.steps.once("ask", (run) -> handler.accept(run.context()));
		this.hub.call(REQUESTER, "ask").join();
	}

	private void cancel() {
		ask(REQUESTER, (context) -> context.cancelRequest("step"));
	}

	private void assertEndsWith(String... outcomes) {
		assertThat(log(REQUESTER)).filteredOn((entry) -> !"ask".equals(entry)).containsExactlyInAnyOrder(outcomes);
		assertThat(messages()).isEmpty();
		ask(REQUESTER, (context) -> assertThat(context.openRequests()).isZero());
	}

}
