/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.workflow;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.util.Assert;

import io.processhub.MessageInfo;
import io.processhub.MessageStatus;
import io.processhub.ProcessSpec;
import io.processhub.StopOptions;
import io.processhub.process.RequestInfo;
import io.processhub.process.RequestOptions;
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
		assertThat(openRequests()).isOne();
		this.hub.dropMessage(messages().get(0).id()).join();
		assertEnded("ask");
	}

	@Test
	void requestsOfALargeFanOutHaveTheirOutcomesAfterPassivation() {
		this.steps.on("declined", throwing(new Clerk.Declined()));
		this.steps.once("reply retried", throwing(new IOException()));
		ask(REQUESTER, (context) -> {
			context.request("missing", new Work("late"), Duration.ofSeconds(5));
			IntStream.range(0, 1100).forEach((i) -> context.request("never", "a"));
			context.request("missing", new Work("declined"), Duration.ofSeconds(5));
			context.request("missing", new Work("retried"));
		});
		advance(100);
		assertThat(openRequests()).isEqualTo(1103);
		this.hub.start(ProcessSpec.of("missing", "plain")).join().orThrow();
		advance(5);
		assertThat(log(REQUESTER)).containsExactly("ask", "unknown late", "unknown declined", "reply late",
				"reply retried");
		assertThat(openRequests()).isEqualTo(1100);
	}

	@Test
	void savedStateDoesNotGrowWithTheOpenRequests() {
		ask(REQUESTER, (context) -> IntStream.range(0, 200).forEach((i) -> context.request("missing", "a")));
		assertThat(openRequests()).isEqualTo(200);
		assertThat(SnapshotFormat.write(this.store.state(this.hub.hubId(), REQUESTER))).hasSizeLessThan(100);
	}

	@Test
	void reminderIsNotARequestWhateverItsName() {
		ask(REQUESTER, (context) -> {
			context.remind("processhub.request:x", Duration.ofSeconds(5), "reminded");
			context.remind("processhub.requests", Duration.ofSeconds(6), "reminded");
			assertThat(context.openRequests()).isZero();
		});
		advance(7);
		assertEnded("ask", "reminded", "reminded");
	}

	@Test
	void joinCountsOnlyTheRequestsWithItsNameAfterPassivation() {
		List<Integer> counts = new CopyOnWriteArrayList<>();
		this.steps.on("reply a", (run) -> counts.add(run.context().openRequests("label")));
		ask(REQUESTER, (context) -> {
			context.request("never", "mail");
			context.request("never", "other", RequestOptions.named("other"));
			context.request("missing", new Work("a"), RequestOptions.named("label"));
			context.request("missing", new Work("a"), RequestOptions.named("label"));
			counts.add(context.openRequests("label"));
		});
		advance(100);
		assertThat(this.hub.lookup(REQUESTER)).isEmpty();
		this.hub.start(ProcessSpec.of("missing", "plain")).join().orThrow();
		advance(2);
		assertThat(counts).containsExactly(2, 1, 0);
	}

	@Test
	void rollbackRestoresTheNumberOfOpenRequests() {
		List<Integer> counts = new CopyOnWriteArrayList<>();
		this.steps.on("reply a", (run) -> {
			counts.add(run.context().openRequests("step"));
			run.context().request("never", "next", RequestOptions.named("step"));
			Assert.state(counts.size() > 1, "On purpose");
		});
		ask(REQUESTER, (context) -> context.request("plain-1", new Work("a"), RequestOptions.named("step")));
		ask(REQUESTER, (context) -> counts.add(context.openRequests("step")));
		advance(30);
		assertThat(counts).containsExactly(0, 1, 0);
		assertThat(openRequests()).isOne();
	}

	@Test
	void outcomeMethodSeesItsRequestAndTheTime() {
		List<Object> seen = new CopyOnWriteArrayList<>();
		Stream.of("reply a", "unknown b").forEach((step) -> this.steps.on(step, (run) -> {
			RequestInfo request = run.context().currentRequest().orElseThrow();
			seen.add(request.name() + " to " + request.recipient());
		}));
		ask(REQUESTER, (context) -> {
			assertThat(context.currentRequest()).isEmpty();
			context.request("plain-1", new Work("a"), RequestOptions.named("step"));
			context.request("missing", new Work("b"), Duration.ofSeconds(5));
		});
		advance(7);
		ask(REQUESTER, (context) -> seen.add(context.now()));
		assertThat(seen).containsExactly("step to plain-1", "null to missing",
				Instant.ofEpochMilli(this.time.currentTimeMillis()));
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
						request.sentAt(), null, rows.listRequests(this.hub.hubId(), REQUESTER, 1).getFirst().id())));
	}

	private void redrive() {
		this.steps.clear();
		messages().forEach((message) -> this.hub.repeatMessage(message.id()).join());
	}

	private void assertEnded(String... log) {
		assertThat(log(REQUESTER)).containsExactly(log);
		assertThat(messages()).isEmpty();
		assertThat(openRequests()).isZero();
	}

	private int openRequests() {
		return this.store.messages().countRequests(this.hub.hubId(), REQUESTER);
	}

}
