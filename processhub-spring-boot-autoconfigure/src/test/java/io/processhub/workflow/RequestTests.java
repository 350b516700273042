/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.workflow;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.MDC;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.util.Assert;

import io.processhub.InvalidProcessException;
import io.processhub.MessageInfo;
import io.processhub.MessageSerializationException;
import io.processhub.MessageStatus;
import io.processhub.ProcessSpec;
import io.processhub.ProcessUnavailableException;
import io.processhub.StoredQuery;
import io.processhub.store.ProcessStore;
import io.processhub.workflow.Clerk.Declined;
import io.processhub.workflow.Clerk.Later;
import io.processhub.workflow.Clerk.Reactive;
import io.processhub.workflow.Clerk.Read;
import io.processhub.workflow.Clerk.Work;
import io.processhub.workflow.Jobs.Job;
import io.processhub.workflow.Steps.Run;

import static io.processhub.workflow.Steps.throwing;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

/**
 * Tests for requests, their outcomes and their retries.
 */
class RequestTests extends AbstractWorkflowTests {

	@ParameterizedTest
	@ValueSource(strings = { "stored-1", "listed-1", "plain-1", "task" })
	void replyReachesTheRequester(String recipient) {
		this.tester.startNode("second");
		request(recipient, "a");
		assertThat(log(REQUESTER)).containsExactly("ask", "reply a");
		assertThat(messages()).isEmpty();
	}

	@ParameterizedTest
	@ValueSource(strings = { "stored-1", "listed-1", "plain-1", "task" })
	void retriesFollowTheAnnotationAndTheLastFailureIsReported(String recipient) {
		this.steps.on("a", throwing(new IOException("down")));
		request(recipient, "a");
		advance(9);
		assertThat(this.steps.runs("a")).hasSize(1);
		advance(30);
		assertThat(this.steps.runs("a")).hasSize(2);
		advance(4);
		assertThat(this.steps.runs("a")).extracting(Run::attempt).containsExactly(1, 2, 3);
		assertThat(this.steps.runs("a").stream().map(Run::key).distinct().map(UUID::fromString)).hasSize(1);
		assertThat(log(REQUESTER)).containsExactly("ask", "failed 3 times a");
		assertThat(messages()).isEmpty();
	}

	@ParameterizedTest
	@ValueSource(strings = { "stored-1", "listed-1", "plain-1", "task" })
	void terminalCauseIsNotRetried(String recipient) {
		this.steps.on("a", throwing(new IllegalStateException(new Declined())));
		request(recipient, "a");
		assertThat(log(REQUESTER)).containsExactly("ask", "declined a");
		assertThat(messages()).isEmpty();
	}

	@Test
	void terminalExceptionMakesAPlainMessageADeadLetter() {
		this.steps.on("a", throwing(new Declined()));
		this.hub.send("stored-1", new Work("a"), DURABLE);
		assertThat(messages()).extracting(MessageInfo::status, MessageInfo::attempts)
			.containsExactly(tuple(MessageStatus.FAILED, 1));
	}

	@Test
	void withoutHandlersAFailureIsADeadLetterAndAReplyIsDropped() {
		this.steps.on("a", throwing(new Declined()));
		ask(REQUESTER, (context) -> context.request("stored-1", "a"));
		advance(5);
		assertThat(messages()).extracting(MessageInfo::status).containsExactly(MessageStatus.FAILED);
		this.steps.clear();
		this.hub.repeatMessage(messages().get(0).id()).join();
		assertThat(log("stored-1")).containsExactly("a");
		assertThat(log(REQUESTER)).containsExactly("ask");
		assertThat(messages()).isEmpty();
	}

	@Test
	void asynchronousAndGenericRepliesKeepTheirTypes() {
		ask(REQUESTER, (context) -> {
			context.request("stored-1", new Later("a"));
			context.request("stored-1", new Reactive("b"));
		});
		assertThat(log(REQUESTER)).containsExactly("ask", "replies a", "reply b");
	}

	@Test
	void lateReplyFollowsTheTimeout() {
		this.steps.once("a", throwing(new IOException()));
		ask(REQUESTER, (context) -> context.request(new Job("a"), Duration.ofSeconds(5)));
		advance(15);
		assertThat(log(REQUESTER)).containsExactly("ask", "unknown a", "reply a");
	}

	@Test
	void pendingTaskLetsManualTimeReachTheTimeout(@Autowired Jobs jobs) {
		CompletableFuture<Clerk.Receipt> result = jobs.nextResult();
		ask(REQUESTER, (context) -> context.request(new Jobs.Pending("a"), Duration.ofMinutes(10)));
		advance(602);
		result.complete(new Clerk.Receipt("a"));
		assertThat(log(REQUESTER)).containsExactly("ask", "unknown a", "reply a");
	}

	@Test
	void onlyOneFailureIsReported() {
		this.steps.on("a", throwing(new IOException()));
		ask(REQUESTER, (context) -> context.request(new Job("a"), Duration.ofSeconds(5)));
		advance(50);
		assertThat(log(REQUESTER)).containsExactly("ask", "unknown a");
		assertThat(messages()).isEmpty();
	}

	@Test
	void replyCancelsTheTimeout() {
		ask(REQUESTER, (context) -> context.request("stored-1", new Work("a"), Duration.ofDays(1)));
		assertThat(messages()).isEmpty();
	}

	@Test
	void replyActivatesAPassivatedRequester() {
		request("missing", "a");
		ask(REQUESTER, (context) -> assertThat(context.reminders()).isEmpty());
		advance(100);
		assertThat(this.hub.stored(StoredQuery.all()).join().items()).singleElement()
			.matches((process) -> process.asleep() && process.nextReminder() == null);
		this.hub.start(ProcessSpec.of("missing", "plain")).join().orThrow();
		advance(2);
		assertThat(this.steps.runs("reply a")).hasSize(1);
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void replyNeitherCreatesAStoppedRequesterNorReachesItsSuccessor(boolean startedAgain) {
		this.steps.once("a", throwing(new IOException()));
		request("task", "a");
		this.hub.stop(REQUESTER).join().orThrow();
		if (startedAgain) {
			log(REQUESTER);
		}
		advance(15);
		assertThat(this.steps.runs("a")).hasSize(2);
		assertThat(this.steps.runs("reply a")).isEmpty();
		assertThat(isStored(REQUESTER)).isEqualTo(startedAgain);
		assertThat(messages()).isEmpty();
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void failedRequestOfAStoppedRequesterIsADeadLetter(boolean startedAgain) {
		this.steps.on("refund", throwing(new IOException("down")));
		ask("listed-1", (context) -> {
			context.request(new Job("refund"));
			context.stop();
		});
		advance(1);
		if (startedAgain) {
			log("listed-1");
		}
		advance(45);
		assertThat(messages()).extracting(MessageInfo::status, MessageInfo::attempts, MessageInfo::error)
			.containsExactly(tuple(MessageStatus.FAILED, 3, "java.io.IOException: down"));
		this.steps.on("refund", Run::key);
		this.hub.repeatMessage(messages().get(0).id()).join();
		assertThat(messages()).isEmpty();
		assertThat(this.steps.runs("refund")).hasSize(4)
			.extracting(Run::key)
			.containsOnly(this.steps.runs("refund").get(0).key());
		assertThat(isStored("listed-1")).isEqualTo(startedAgain);
	}

	@ParameterizedTest
	@CsvSource({ "task, false", "task, true", "absent, false", "absent, true" })
	void requestOfAStoppedRequesterIsADeadLetterIfItsRunsWereLost(String recipient, boolean startedAgain,
			@Autowired ProcessStore store) {
		this.hub.tasks("Jobs.Job").pause().join();
		request(recipient, "a");
		this.hub.stop(REQUESTER).join().orThrow();
		if (startedAgain) {
			log(REQUESTER);
		}
		loseAllRuns(store);
		this.hub.tasks("Jobs.Job").resume().join();
		this.hub.start(ProcessSpec.of("absent", "plain")).join().orThrow();
		advance(30);
		assertThat(this.steps.runs("a")).isEmpty();
		assertThat(messages()).singleElement().satisfies((message) -> {
			assertThat(message.status()).isEqualTo(MessageStatus.FAILED);
			assertThat(message.error()).contains("lost with their node");
		});
		this.hub.repeatMessage(messages().get(0).id()).join();
		assertThat(messages()).isEmpty();
		assertThat(this.steps.runs("a")).hasSize(1);
		assertThat(this.steps.runs("unknown a")).isEmpty();
		assertThat(isStored(REQUESTER)).isEqualTo(startedAgain);
	}

	@Test
	void failingReplyHandlerIsRetried() {
		this.steps.once("reply a", throwing(new IOException()));
		request("task", "a");
		advance(3);
		assertThat(this.steps.runs("reply a")).hasSize(2);
		assertThat(log(REQUESTER)).containsExactly("ask", "reply a");
	}

	@ParameterizedTest
	@CsvSource({ "false, reply a", "true, unknown a" })
	void checkpointOfTheRecipientDoesNotLoseTheOutcome(boolean fails, String outcome) {
		this.steps.on("a", (run) -> {
			run.context().checkpoint().join();
			Assert.state(!fails, "Failed after the checkpoint");
		});
		request("stored-1", "a");
		advance(70);
		assertThat(log(REQUESTER)).containsExactly("ask", outcome);
		assertThat(log("stored-1")).containsExactly("a");
	}

	@Test
	void deletedRequestIsReported() {
		request("missing", "a");
		assertThat(this.hub.dropMessage(messages().get(0).id()).join()).isTrue();
		assertThat(log(REQUESTER)).containsExactly("ask", "unknown a");
	}

	@ParameterizedTest
	@ValueSource(strings = { "stored-1", "listed-1", "plain-1", "task" })
	void contextReachesTheRecipientAndTheReplyHandler(String recipient) {
		List<String> tenants = new CopyOnWriteArrayList<>();
		Stream.of("a", "reply a").forEach((name) -> this.steps.on(name, (run) -> tenants.add(MDC.get("tenant"))));
		MDC.MDCCloseable tenant = MDC.putCloseable("tenant", "acme");
		try (tenant) {
			request(recipient, "a");
		}
		assertThat(tenants).containsExactly("acme", "acme");
	}

	@Test
	void impossibleRequestsAreRefused() {
		ask(REQUESTER, (context) -> {
			assertThatIllegalArgumentException().isThrownBy(() -> context.request(new Read()))
				.withMessageContaining("no @HubTask method");
			assertThatIllegalStateException().isThrownBy(() -> context.request("stored-1", "a", Duration.ofSeconds(1)))
				.withMessageContaining("@OnFailure");
			assertThatExceptionOfType(MessageSerializationException.class)
				.isThrownBy(() -> context.request("stored-1", List.of("a")));
		});
		assertThatIllegalStateException()
			.isThrownBy(() -> this.steps.runs("ask").get(0).context().request(new Job("a")))
			.withMessageContaining("thread of a handler");
		this.steps.on("b", (run) -> run.context().request(new Job("a")));
		assertThatThrownBy(() -> this.hub.call("plain-1", new Work("b")).join())
			.hasMessageContaining("durable = STORE");
		assertThat(messages()).isEmpty();
	}

	@Test
	void recipientWhoseIdEndsInABlankIsRefused() {
		assertThatExceptionOfType(InvalidProcessException.class)
			.isThrownBy(() -> this.hub.send("stored-1 ", "a", DURABLE))
			.withMessageContaining("end with a blank");
		ask(REQUESTER, (context) -> assertThatExceptionOfType(InvalidProcessException.class)
			.isThrownBy(() -> context.request("stored-1 ", new Work("a"))));
		assertThat(messages()).isEmpty();
	}

	@ParameterizedTest
	@ValueSource(strings = { "stored-1", "listed-1", "plain-1", "task" })
	void deliveringTwiceChangesTheStateOnce(String recipient) {
		this.tester.deliverTwice();
		request(recipient, "a");
		advance(1);
		assertThat(this.steps.runs("a")).extracting(Run::attempt).containsExactly(1, 1);
		assertThat(this.steps.runs("reply a")).hasSize(2);
		assertThat(log(REQUESTER)).containsExactly("ask", "reply a");
		if (isStored(recipient)) {
			assertThat(log(recipient)).containsExactly("a");
		}
	}

	@Test
	void killBeforeTheCommitOfTheRequesterLeavesNothing() {
		this.tester.killBeforeCommit(REQUESTER);
		assertThatThrownBy(() -> request("task", "a")).hasCauseInstanceOf(ProcessUnavailableException.class);
		assertThat(log(REQUESTER)).isEmpty();
		assertThat(this.steps.runs("a")).isEmpty();
	}

}
