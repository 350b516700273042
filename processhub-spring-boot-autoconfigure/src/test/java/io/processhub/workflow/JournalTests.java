/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.workflow;

import java.io.IOException;
import java.time.Duration;
import java.util.List;

import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.annotation.Import;
import org.springframework.util.ClassUtils;

import io.processhub.JournalEntry;
import io.processhub.JournalEntry.Outcome;
import io.processhub.JournalQuery;
import io.processhub.ProcessReference;
import io.processhub.RestartPolicy;
import io.processhub.StopOptions;
import io.processhub.StoredPage;
import io.processhub.annotation.Durability;
import io.processhub.annotation.HubProcess;
import io.processhub.process.ProcessContext;
import io.processhub.process.RequestOptions;
import io.processhub.store.ProcessStore;
import io.processhub.test.TestHubNode;
import io.processhub.workflow.Clerk.Declined;
import io.processhub.workflow.Clerk.Reactive;
import io.processhub.workflow.Clerk.Receipt;
import io.processhub.workflow.Clerk.Work;
import io.processhub.workflow.Jobs.Job;

import static io.processhub.workflow.Steps.throwing;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/**
 * Tests which entries a journal has.
 */
@Import({ JournalTests.Journaled.class, JournalTests.Detailed.class })
class JournalTests extends AbstractWorkflowTests {

	private static final String ID = "journaled-1";

	private static final String ATOMIC = "detailed-1";

	@Test
	void requestHasAllItsAttempts() {
		this.steps.once("a", throwing(new IOException("secret")));
		ask(ID, (context) -> context.request(new Job("a"), RequestOptions.named("charge")));
		this.steps.once("reply a", (run) -> run.context().complete(new Receipt("secret")));
		advance(10);
		assertThat(lines(ID)).containsExactly("CALL String SUCCEEDED", "REQUEST Jobs.Job SUCCEEDED",
				"ATTEMPT Jobs.Job FAILED #1 IOException", "ATTEMPT Jobs.Job SUCCEEDED #2",
				"REPLY Jobs.Job SUCCEEDED #1", "COMPLETION Clerk.Receipt SUCCEEDED");
		List<JournalEntry> entries = entries(ID);
		assertThat(entries.subList(1, 5)).allSatisfy((entry) -> {
			assertThat(entry.requestId()).isEqualTo(this.steps.runs("a").get(0).key());
			assertThat(entry.requestName()).isEqualTo("charge");
			assertThat(entry.node()).isEqualTo(this.hub.localNode().name());
		});
		assertThat(Duration.between(entries.get(2).time(), entries.get(3).time())).isBetween(Duration.ofSeconds(10),
				Duration.ofSeconds(11));
		assertThat(entries).allMatch((entry) -> entry.content() == null && entry.errorMessage() == null);
	}

	@Test
	void failedRequestToAProcessIsInBothJournals() {
		this.steps.on("a", throwing(new IOException("reason")));
		ask(ATOMIC, (context) -> context.request(ID, new Work("a")));
		advance(50);
		assertThat(lines(ATOMIC)).endsWith("REQUEST Clerk.Work SUCCEEDED", "ATTEMPT Clerk.Work FAILED #1 IOException",
				"ATTEMPT Clerk.Work FAILED #2 IOException", "ATTEMPT Clerk.Work FAILED #3 IOException",
				"FAILURE Clerk.Work SUCCEEDED #1 IOException");
		assertThat(entries(ATOMIC).subList(2, 6)).allMatch((entry) -> "reason".equals(entry.errorMessage()));
		assertThat(entries(ID)).hasSize(3)
			.allMatch((entry) -> entry.outcome() == Outcome.ROLLED_BACK && ATOMIC.equals(entry.sender())
					&& entry.errorMessage() == null);
	}

	@Test
	void requestWhoseRunsWereLostHasAnUnknownAttempt(@Autowired ProcessStore store) {
		this.hub.tasks("Jobs.Job").pause().join();
		ask(ID, (context) -> context.request(new Job("a")));
		loseAllRuns(store);
		this.hub.tasks("Jobs.Job").resume().join();
		advance(30);
		assertThat(lines(ID)).endsWith("REQUEST Jobs.Job SUCCEEDED", "ATTEMPT Jobs.Job UNKNOWN #1 unknown",
				"FAILURE Jobs.Job SUCCEEDED #1 unknown");
		assertThat(messages()).isEmpty();
	}

	@Test
	void timeoutsAndCancellationsAreDistinguished() {
		ask(ID, (context) -> {
			context.request("absent", new Work("a"), Duration.ofSeconds(5));
			context.request("absent", new Work("b"), RequestOptions.named("ship"));
		});
		advance(6);
		ask(ID, (context) -> context.cancelRequest("ship"));
		assertThat(lines(ID)).endsWith("FAILURE Clerk.Work SUCCEEDED #1 timeout", "CALL String SUCCEEDED",
				"CANCELLATION ship SUCCEEDED", "FAILURE Clerk.Work SUCCEEDED #1 cancelled");
	}

	@Test
	void sendersAreNamedAcrossNodes() {
		TestHubNode other = this.tester.startNode("other");
		this.hub.call(ID, "first").join();
		this.hub.move(ID, "other").join();
		log(REQUESTER);
		this.hub.move(REQUESTER, this.hub.localNode()).join();
		ask(REQUESTER, (context) -> this.hub.call(ID, "call").join());
		ask(REQUESTER, (context) -> this.hub.send(ID, "one-way"));
		ask(REQUESTER, (context) -> this.hub.send(ID, "durable", DURABLE));
		this.hub.call(ID, new Reactive("last")).join();
		String local = "node:" + this.hub.localNode().name();
		assertThat(entries(ID)).extracting(JournalEntry::sender)
			.containsExactly(local, REQUESTER, REQUESTER, REQUESTER, local);
		assertThat(entries(ID).get(4).node()).isEqualTo(other.name());
		assertThat(entries(REQUESTER)).isEmpty();
	}

	@Test
	void failedHandlerKeepsItsRequestsUnlessItIsAtomic() {
		this.steps.on("a", (run) -> {
			run.context().request("absent", new Work("b"));
			run.context().completeExceptionally(new IOException());
			throw new Declined();
		});
		callFailing(ID, "a");
		callFailing(ATOMIC, "a");
		assertThat(lines(ID)).containsExactly("CALL String FAILED Clerk.Declined", "REQUEST Clerk.Work SUCCEEDED",
				"COMPLETION IOException FAILED IOException");
		assertThat(lines(ATOMIC)).containsExactly("CALL String ROLLED_BACK Clerk.Declined");
	}

	@Test
	void checkpointKeepsItsEntriesAfterARollback() {
		this.steps.on("a", (run) -> {
			run.context().request("absent", new Work("kept"));
			run.context().checkpoint().join();
			run.context().request(new Job("undone"));
			throw new Declined();
		});
		callFailing(ATOMIC, "a");
		assertThat(lines(ATOMIC)).containsExactly("CALL String CHECKPOINTED", "REQUEST Clerk.Work SUCCEEDED",
				"CALL String ROLLED_BACK Clerk.Declined");
	}

	@Test
	void reminderThatCrashesItsProcessIsRecorded() {
		this.steps.once("a", throwing(new Declined()));
		ask(ID, (context) -> context.remind("deadline", Duration.ofSeconds(1), "a"));
		advance(30);
		assertThat(lines(ID)).containsExactly("CALL String SUCCEEDED",
				"REMINDER deadline ROLLED_BACK #1 Clerk.Declined", "REMINDER deadline SUCCEEDED #2");
	}

	@Test
	void callsThatChangeNothingAreNotWritten() {
		ProcessReference keyed = this.hub.reference(ID).withIdempotencyKey("key");
		keyed.call("a", String.class).join();
		keyed.call("a", String.class).join();
		log(ID);
		assertThat(lines(ID)).containsExactly("CALL String SUCCEEDED");
	}

	@Test
	void lostCommitLeavesNoEntry() {
		this.tester.killBeforeCommit(Work.class);
		this.hub.send(ID, new Work("a"), DURABLE).join();
		advance(5);
		assertThat(this.steps.runs("a")).hasSize(2);
		assertThat(lines(ID)).containsExactly("MESSAGE Clerk.Work SUCCEEDED #1");
	}

	@Test
	void contentsAreRecordedOnRequestAndTruncated() {
		ask(ATOMIC, (context) -> context.request(REQUESTER, new Work("a")));
		this.hub.call(ATOMIC, "x".repeat(5000)).join();
		assertThat(entries(ATOMIC)).extracting(JournalEntry::content)
			.containsExactly("\"ask\"", "{\"name\":\"a\"}", null, "{\"name\":\"a\"}", "\"" + "x".repeat(3999) + "...");
	}

	@Test
	void pagesAreReadInBothDirectionsWithoutActivation() {
		List.of("a", "b", "c", "d").forEach((entry) -> this.hub.call(ID, entry).join());
		advance(200);
		List<JournalEntry> all = entries(ID);
		JournalQuery query = JournalQuery.of(ID).withLimit(2);
		StoredPage<JournalEntry> first = this.hub.journal(query).join();
		assertThat(first.items()).containsExactly(all.get(3), all.get(2));
		assertThat(this.hub.journal(query.after(first.next())).join())
			.isEqualTo(new StoredPage<>(List.of(all.get(1), all.get(0)), null));
		assertThat(this.hub.journal(query.oldestFirst().after(first.next())).join().items())
			.containsExactly(all.get(3));
		assertThat(this.hub.contains(ID)).isFalse();
		assertThatIllegalArgumentException().isThrownBy(() -> query.after("x"));
	}

	@Test
	void stopKeepsTheJournalUntilItsRetentionEnds() {
		ask(ID, ProcessContext::stop);
		assertThat(isStored(ID)).isFalse();
		assertThat(entries(ID)).hasSize(1);
		advance(601);
		assertThat(entries(ID)).isEmpty();
	}

	@Test
	void resetAndStopAreRecordedUnlessTheProcessIsErased() {
		this.hub.call(ID, "a").join();
		this.hub.reset(ID).join();
		advance(200);
		assertThat(this.hub.contains(ID)).isFalse();
		ask(REQUESTER, (context) -> this.hub.stop(ID).join().orThrow());
		this.hub.stop(List.of(ID, REQUESTER), StopOptions.defaults()).join();
		assertThat(lines(ID)).containsExactly("CALL String SUCCEEDED", "STOP reset SUCCEEDED", "STOP stop SUCCEEDED");
		assertThat(entries(ID)).extracting(JournalEntry::sender)
			.endsWith("node:" + this.hub.localNode().name(), REQUESTER);
		assertThat(entries(REQUESTER)).isEmpty();
		this.hub.call(ID, "b").join();
		this.hub.stop(List.of(ID), StopOptions.defaults().withErase(true)).join().orThrow();
		this.hub.stop(ID).join();
		assertThat(entries(ID)).isEmpty();
	}

	@Test
	void erasedJournalGetsNoEntriesFromEarlierRequests() {
		this.steps.on("a", throwing(new IOException()));
		ask(ID, (context) -> context.request(new Job("a")));
		this.hub.stop(List.of(ID), StopOptions.defaults().withErase(true)).join().orThrow();
		advance(50);
		assertThat(this.steps.runs("a")).hasSize(3);
		assertThat(entries(ID)).isEmpty();
	}

	@Test
	void reusedIdGetsOnlyTheLaterAttemptsOfAnErasedProcess() {
		this.steps.on("a", throwing(new IOException()));
		ask(ID, (context) -> context.request(new Job("a")));
		this.hub.stop(List.of(ID), StopOptions.defaults().withErase(true)).join().orThrow();
		this.hub.call(ID, "again").join();
		advance(50);
		assertThat(lines(ID)).containsExactly("CALL String SUCCEEDED", "ATTEMPT Jobs.Job FAILED #2 IOException");
	}

	@Test
	void expiryRemovesTheJournal() {
		this.hub.call(ATOMIC, "a").join();
		assertThat(entries(ATOMIC)).hasSize(1);
		advance(400);
		assertThat(entries(ATOMIC)).isEmpty();
	}

	private void callFailing(String id, String step) {
		assertThatException().isThrownBy(this.hub.call(id, step)::join);
	}

	private List<JournalEntry> entries(String id) {
		this.tester.awaitQuiet();
		return this.hub.journal(JournalQuery.of(id).oldestFirst()).join().items();
	}

	private List<String> lines(String id) {
		return entries(id).stream().map(JournalTests::toLine).toList();
	}

	static String toLine(JournalEntry entry) {
		String error = entry.errorType();
		return entry.kind() + " " + entry.name() + " " + entry.outcome()
				+ ((entry.attempt() > 0) ? " #" + entry.attempt() : "")
				+ ((error != null) ? " " + ClassUtils.getShortName(error) : "");
	}

	@HubProcess(value = "journaled", onDemand = "journaled-*", durable = Durability.STORE, idle = "1m", journal = "10m",
			restart = RestartPolicy.TRANSIENT, atomic = false)
	static class Journaled extends Clerk {

	}

	@HubProcess(value = "detailed", onDemand = "detailed-*", durable = Durability.STORE, idle = "1m",
			expireAfter = "1m", atomic = true, journal = "30d", journalContents = true)
	static class Detailed extends Clerk {

	}

}
