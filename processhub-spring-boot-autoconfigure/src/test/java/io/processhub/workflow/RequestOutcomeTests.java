/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.workflow;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.beans.factory.annotation.Autowired;

import io.processhub.MessageInfo;
import io.processhub.MessageStatus;
import io.processhub.ProcessSpec;
import io.processhub.StopOptions;
import io.processhub.state.OpenRequest;
import io.processhub.state.OpenRequests;
import io.processhub.state.SnapshotFormat;
import io.processhub.store.MessageStore;
import io.processhub.store.NewMessage;
import io.processhub.store.ProcessStore;
import io.processhub.workflow.Clerk.Work;

import static io.processhub.workflow.Steps.throwing;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

/**
 * Tests that every request ends, and with the right outcome.
 */
class RequestOutcomeTests extends AbstractWorkflowTests {

	@Autowired
	private ProcessStore store;

	@Test
	void replyThatCannotBeStoredIsAnUnknownOutcomeAtTheFirstAttempt(@Autowired Jobs jobs) {
		jobs.nextResult().complete(new Clerk.Receipt("x".repeat(1 << 20)));
		ask(REQUESTER, (context) -> context.request(new Jobs.Pending("a")));
		assertEnded("ask", "unknown a");
	}

	@ParameterizedTest
	@ValueSource(strings = { "stored-1", "plain-1" })
	void storedReplyWinsOverTheTimeoutHoweverLateItIsHandled(String recipient) {
		this.steps.on("reply a", throwing(new IOException()));
		ask(REQUESTER, (context) -> context.request(recipient, new Work("a"), Duration.ofSeconds(5)));
		advance(10);
		redrive();
		assertEnded("ask", "reply a");
	}

	@Test
	void streamIsAFailureOnlyIfTheRequesterExpectsAValue() {
		ask(REQUESTER, (context) -> {
			context.request("stored-1", new Clerk.Streamed("a"));
			context.request("stored-1", new Clerk.Drained("b"));
		});
		assertEnded("ask", "unknown a", "drained b");
		assertThat(log("stored-1")).containsExactly("a", "b");
	}

	@Test
	void storedReplyWinsOverTheFallbacksOfACheckpoint() {
		this.steps.on("a", (run) -> run.context().checkpoint().join());
		this.steps.on("reply a", throwing(new IOException()));
		request("stored-1", "a");
		advance(70);
		redrive();
		assertEnded("ask", "reply a");
	}

	@ParameterizedTest
	@ValueSource(strings = { "restarted", "stopped", "erased" })
	void requestIsClosedIfItsRecipientEndsAfterACheckpoint(String end) {
		this.steps.on("a", (run) -> {
			run.context().checkpoint().join();
			throw new IOException();
		});
		ask(REQUESTER, (context) -> context.request("stored-1", new Work("a"), Duration.ofDays(1)));
		if (!end.equals("restarted")) {
			this.hub.stop(List.of("stored-1"), StopOptions.defaults().withErase(end.equals("erased"))).join().orThrow();
		}
		advance(70);
		assertEnded("ask", "unknown a");
		assertThat(isStored("stored-1")).isEqualTo(end.equals("restarted"));
	}

	@Test
	void failureReachesAHandlerThatWasAddedAfterTheRequest() {
		this.steps.on("a", throwing(new Clerk.Declined()));
		requestAsIfWithoutFailureHandler();
		this.hub.start(ProcessSpec.of("missing", "plain")).join().orThrow();
		advance(2);
		assertEnded("ask", "declined a");
	}

	@Test
	void deletionReachesAHandlerThatWasAddedAfterTheRequest() {
		requestAsIfWithoutFailureHandler();
		this.hub.dropMessage(messages().get(0).id()).join();
		assertEnded("ask", "unknown a");
	}

	@Test
	void failureWithoutAHandlerIsADeadLetterWhoseDeletionClosesTheRequest() {
		this.steps.on("a", throwing(new IllegalStateException("outer", new IOException("root"))));
		ask(REQUESTER, (context) -> context.request("stored-1", "a"));
		advance(5);
		assertThat(messages()).extracting(MessageInfo::processId, MessageInfo::status, MessageInfo::attempts)
			.containsExactly(tuple("stored-1", MessageStatus.FAILED, 2));
		assertThat(messages().get(0).error()).contains("outer", "root");
		assertThat(openRequests().count()).isOne();
		this.hub.dropMessage(messages().get(0).id()).join();
		assertEnded("ask");
	}

	@Test
	void numberedRequestsHaveTheirOutcomesAfterPassivation() {
		this.steps.on("declined", throwing(new Clerk.Declined()));
		this.steps.once("reply retried", throwing(new IOException()));
		ask(REQUESTER, (context) -> {
			context.request("missing", new Work("late"), Duration.ofSeconds(5));
			IntStream.range(0, 1100).forEach((i) -> context.request("never", "a"));
			context.request("missing", new Work("declined"), Duration.ofSeconds(5));
			context.request("missing", new Work("retried"));
		});
		advance(100);
		assertThat(openRequests().summary()).extracting(OpenRequest::name).containsExactly("1103 in a fan-out");
		this.hub.start(ProcessSpec.of("missing", "plain")).join().orThrow();
		advance(5);
		assertThat(log(REQUESTER)).containsExactly("ask", "unknown late", "unknown declined", "reply late",
				"reply retried");
		assertThat(openRequests().count()).isEqualTo(1100);
	}

	@Test
	void fanOutWithinTheLimitOfTheEarlierReleaseIsSavedInItsFormat() {
		ask(REQUESTER, (context) -> IntStream.range(0, 1000).forEach((i) -> context.request("missing", "a")));
		assertThat(openRequests().summary()).hasSize(1000).extracting(OpenRequest::recipient).containsOnly("missing");
		assertThat(this.store.state(this.hub.hubId(), REQUESTER).version()).isOne();
	}

	@Test
	void idempotencyKeysOfAFanOutAreUnrelated() {
		ask(REQUESTER, (context) -> IntStream.range(0, 100).forEach((i) -> context.request("stored-9", new Work("a"))));
		assertThat(this.steps.runs("a")).hasSize(100)
			.extracting((run) -> UUID.fromString(run.key()).getMostSignificantBits() << 16)
			.doesNotHaveDuplicates();
	}

	@Test
	void deadLetterOfAFanOutKeepsItsIdempotencyKey() {
		this.steps.on("a", throwing(new IOException()));
		ask(REQUESTER, (context) -> IntStream.range(0, 40)
			.forEach((i) -> context.request("stored-" + (100 + i), new Work("a"))));
		this.hub.stop(REQUESTER).join();
		this.time.advance(Duration.ofHours(1));
		assertThat(messages()).hasSize(40).extracting(MessageInfo::status).containsOnly(MessageStatus.FAILED);
		List<String> keys = this.steps.runs("a").stream().map(Steps.Run::key).distinct().toList();
		redrive();
		assertThat(messages()).isEmpty();
		assertThat(this.steps.runs("a")).hasSize(40)
			.extracting(Steps.Run::key)
			.containsExactlyInAnyOrderElementsOf(keys);
	}

	private void requestAsIfWithoutFailureHandler() {
		request("missing", "a");
		MessageStore rows = this.store.messages();
		MessageInfo request = messages().get(0);
		String body = new String(rows.find(this.hub.hubId(), request.id()).orElseThrow().body(),
				StandardCharsets.UTF_8);
		assertThat(body).contains("\"failure\":true");
		rows.drop(this.hub.hubId(), request.id());
		rows.add(this.hub.hubId(),
				List.of(new NewMessage("missing", null, request.name(),
						body.replace("\"failure\":true", "\"failure\":false").getBytes(StandardCharsets.UTF_8),
						request.sentAt(), null)));
	}

	private void redrive() {
		this.steps.clear();
		messages().forEach((message) -> this.hub.repeatMessage(message.id()).join());
	}

	private void assertEnded(String... log) {
		assertThat(log(REQUESTER)).containsExactly(log);
		assertThat(messages()).isEmpty();
		assertThat(openRequests().count()).isZero();
	}

	private OpenRequests openRequests() {
		return new OpenRequests(SnapshotFormat.fromColumns(this.store.state(this.hub.hubId(), REQUESTER)).reminders());
	}

}
