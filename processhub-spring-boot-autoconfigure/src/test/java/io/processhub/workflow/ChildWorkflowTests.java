/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.workflow;

import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.beans.factory.annotation.Autowired;

import io.processhub.StopOptions;
import io.processhub.process.RequestOptions;
import io.processhub.store.ProcessStore;
import io.processhub.workflow.Clerk.Declined;
import io.processhub.workflow.Clerk.Receipt;
import io.processhub.workflow.Clerk.Work;

import static io.processhub.workflow.Steps.throwing;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that every request that waits for the result of its recipient ends.
 */
class ChildWorkflowTests extends AbstractWorkflowTests {

	private static final String CHILD = "listed-child";

	private static final RequestOptions UNTIL_COMPLETE = RequestOptions.named("child").untilComplete();

	@Autowired
	private ProcessStore store;

	@Test
	void resultIsTheReplyToAllParentsAfterPassivation() {
		requestResult(REQUESTER);
		requestResult("stored-other");
		this.time.advance(Duration.ofHours(3));
		assertThat(this.hub.lookup(CHILD)).isEmpty();
		complete();
		assertEnded("ask", "reply done");
		assertThat(log("stored-other")).containsExactly("ask", "reply done");
	}

	@Test
	void completeChildRepliesWithItsResultWithoutHandlingTheRequest() {
		complete();
		requestResult(REQUESTER);
		assertEnded("ask", "reply done");
		assertThat(log(CHILD)).containsExactly("ask");
	}

	@Test
	void childCanCompleteInTheHandlerOfTheRequest() {
		this.steps.on("a", (run) -> run.context().complete(new Receipt("done")));
		requestResult(REQUESTER);
		assertEnded("ask", "reply done");
	}

	@Test
	void childThatCompletesAndStopsStillReplies() {
		requestResult(REQUESTER);
		ask(CHILD, (context) -> {
			context.complete(new Receipt("done"));
			context.stop();
		});
		assertEnded("ask", "reply done");
	}

	@Test
	void exceptionalResultIsAFailure() {
		requestResult(REQUESTER);
		ask(CHILD, (context) -> context.completeExceptionally(new IllegalStateException(new Declined())));
		assertEnded("ask", "declined a");
	}

	@Test
	void failedHandlerLeavesNoWaitingRequest() {
		this.steps.on("a", throwing(new Declined()));
		requestResult(REQUESTER);
		assertEnded("ask", "declined a");
		assertThat(this.store.messages().findWithRequests(this.hub.hubId(), List.of(CHILD))).isEmpty();
	}

	@Test
	void checkpointDoesNotEndTheRequest() {
		this.steps.on("a", (run) -> run.context().checkpoint().join());
		requestResult(REQUESTER);
		advance(200);
		complete();
		assertEnded("ask", "reply done");
	}

	@Test
	void handlerThatFailsAfterACheckpointEndsTheRequest() {
		this.steps.on("a", (run) -> {
			run.context().checkpoint().join();
			throw new Declined();
		});
		requestResult(REQUESTER);
		advance(70);
		assertEnded("ask", "unknown a");
	}

	@ParameterizedTest
	@CsvSource({ "0, false", "0, true", "120, false" })
	void deletionOfTheChildIsAFailure(int idleSeconds, boolean erase) {
		requestResult(REQUESTER);
		advance(idleSeconds);
		this.hub.stop(List.of(CHILD), StopOptions.defaults().withErase(erase)).join().orThrow();
		assertEnded("ask", "unknown a");
	}

	@Test
	@Tag("integration")
	void parentDoesNotExpireWhileALateResultCanFollow() {
		ask("listed-parent", (context) -> context.request("stored-slow", new Work("a"),
				RequestOptions.named("child").untilComplete().timeout(Duration.ofSeconds(5))));
		this.time.advance(Duration.ofDays(91));
		assertThat(log("listed-parent")).containsExactly("ask", "unknown a");
	}

	@Test
	void childDoesNotExpireWhileAParentWaits() {
		requestResult(REQUESTER);
		this.time.advance(Duration.ofDays(91));
		complete();
		assertEnded("ask", "reply done");
		assertThat(log(CHILD)).containsExactly("a", "ask");
	}

	@Test
	void unannouncedDeletionIsFoundEvenIfTheIdIsReused() {
		requestResult(REQUESTER);
		advance(120);
		this.store.removeAsleep(this.hub.hubId(), List.of(CHILD));
		complete();
		advance(2);
		assertEnded("ask", "unknown a");
	}

	@Test
	void lateResultFollowsTheTimeout() {
		ask(REQUESTER,
				(context) -> context.request(CHILD, new Work("a"), UNTIL_COMPLETE.timeout(Duration.ofSeconds(5))));
		advance(10);
		complete();
		assertEnded("ask", "unknown a", "reply done");
	}

	@Test
	void cancellationEndsTheRequestButNotTheChild() {
		requestResult(REQUESTER);
		ask(REQUESTER, (context) -> context.cancelRequest("child"));
		complete();
		assertEnded("ask", "ask", "aborted a");
	}

	@Test
	void deletionOfTheParentLeavesNoMessage() {
		requestResult(REQUESTER);
		this.hub.stop(REQUESTER).join();
		advance(2);
		complete();
		assertThat(messages()).isEmpty();
		assertThat(isStored(REQUESTER)).isFalse();
	}

	@Test
	void recipientThatCannotHaveAResultFailsTheRequestWithoutHandlingIt() {
		ask(REQUESTER, (context) -> context.request("plain-1", new Work("a"), UNTIL_COMPLETE));
		advance(5);
		assertEnded("ask", "failed 2 times a");
		assertThat(this.steps.runs("a")).isEmpty();
	}

	@Test
	@Tag("integration")
	@Tag("extended")
	void requestAboveTheLimitFails() {
		askWithoutWaiting(REQUESTER, (context) -> IntStream.range(0, 501)
			.forEach((i) -> context.request(CHILD, new Work("a"), UNTIL_COMPLETE)));
		// The speed of these many requests is not under test
		this.tester.awaitQuiet(Duration.ofMinutes(1));
		advance(50);
		assertThat(log(REQUESTER)).containsExactly("ask", "failed 3 times a");
		complete();
		assertThat(log(REQUESTER)).filteredOn("reply done"::equals).hasSize(500);
		assertThat(messages()).isEmpty();
	}

	private void requestResult(String parent) {
		ask(parent, (context) -> context.request(CHILD, new Work("a"), UNTIL_COMPLETE));
	}

	private void complete() {
		ask(CHILD, (context) -> context.complete(new Receipt("done")));
	}

	private void assertEnded(String... entries) {
		assertThat(messages()).isEmpty();
		assertThat(this.store.messages().countRequests(this.hub.hubId(), REQUESTER)).isZero();
		assertThat(log(REQUESTER)).containsExactly(entries);
	}

}
