/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.backlog;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import io.processhub.MessageInfo;
import io.processhub.diagnostics.BulkProgress;
import io.processhub.diagnostics.BulkProgress.Status;
import io.processhub.diagnostics.BulkRequest;
import io.processhub.diagnostics.BulkRequest.Action;
import io.processhub.diagnostics.DeadLetterFilter;
import io.processhub.diagnostics.DeadLetterSummary;
import io.processhub.diagnostics.DeadLetterSummary.Group;
import io.processhub.engine.messages.Journals;
import io.processhub.engine.messages.MessageTable;
import io.processhub.engine.messages.WorkflowMessages;
import io.processhub.engine.support.HubContext;
import io.processhub.store.MessageStore;
import io.processhub.store.NewMessage;
import io.processhub.supervisor.definition.TaskType;
import io.processhub.test.InMemoryProcessStore;
import io.processhub.test.ManualTime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

/**
 * Tests for {@link DeadLetterService}, with two instances that share a store.
 */
class DeadLetterServiceTests {

	private static final String HUB = "test";

	private final ManualTime time = new ManualTime();

	private final MessageStore store = new InMemoryProcessStore().messages();

	private CompletableFuture<?> connection = CompletableFuture.completedFuture(true);

	private boolean quorum = true;

	private final DeadLetterService node = createNode(() -> this.connection);

	private final DeadLetterService otherNode = createNode(() -> CompletableFuture.completedFuture(true));

	@Test
	void groupIsDroppedAcrossPages() {
		IntStream.range(0, 2600)
			.forEach((i) -> fail(add("order-" + i % 3),
					(i % 2 == 0 && i < 200) ? "Broken: Declined" : "Broken: No order " + i));
		List<Group> groups = summary().groups();
		assertThat(groups).extracting((group) -> group.cause().pattern(), (group) -> group.selection().count())
			.containsExactly(tuple("No order *", 2500L), tuple("Declined", 100L));
		assertThat(drop(groups.get(0)).changed()).isEqualTo(2500);
		assertThat(summary().selection().hash()).isEqualTo(groups.get(1).selection().hash());
	}

	@Test
	void dropAfterAnIncompleteSummaryCoversOnlyTheCountedDeadLetters() {
		fail(add("uncounted"), "Broken");
		addDeadLetters(CauseCounter.PAGE);
		this.connection = new CompletableFuture<>();
		CompletableFuture<DeadLetterSummary> slow = this.node.summarize(DeadLetterFilter.ALL);
		this.time.advance(Duration.ofSeconds(4));
		this.connection.complete(null);
		assertThat(slow.join().complete()).isFalse();
		drop(slow.join().groups().get(0));
		assertThat(summary().letters()).extracting(MessageInfo::processId).containsExactly("uncounted");
	}

	@Test
	void textsThatAllDifferFormOneGroup() {
		IntStream.range(0, 60).forEach((i) -> fail(add("a"), "Broken: " + "x".repeat(i)));
		fail(add("a"), "Other");
		assertThat(summary().groups()).hasSize(2);
		assertThat(drop(summary().groups().get(0)).changed()).isEqualTo(60);
	}

	@ParameterizedTest
	@CsvSource({ "Mail,,,,, 2", "Mai,,,,, 0", ",Other,,,, 1", ",,b,,, 1", ",,,order 1,, 1", ",Other,a,,, 0",
			",,,,1970-01-01T00:00Z, 0", ",,,,1970-01-01T00:01Z, 2" })
	void allCriteriaMustMatch(String message, String exception, String process, String error, String before,
			long count) {
		fail(add("a"), "Broken: No order 1");
		fail(add("b"), "Other");
		DeadLetterFilter filter = DeadLetterFilter.parse(null, message, exception, process, error, before);
		assertThat(start(BulkRequest.parse(Action.REPEAT, filter, null, null)).changed()).isEqualTo(count);
	}

	@Test
	void nameOfATaskSelectsAllItsQueues() {
		List.of("Mail:b", "Mail:", "Mail:a", "Mail:", "Mail2:", "Mailing:")
			.forEach((queue) -> fail(add(TaskType.PREFIX + queue), "Broken"));
		fail(add("Mail"), "Broken");
		DeadLetterFilter filter = DeadLetterFilter.parse(null, null, null, "Mail", null, null);
		assertThat(this.node.summarize(filter).join().letters()).hasSize(5);
		assertProgressAfter(10, start(BulkRequest.parse(Action.REPEAT, filter, null, "1")).id(), Status.COMPLETED, 5);
		assertThat(summary().letters()).extracting((letter) -> TaskType.nameOf(letter.processId()))
			.containsExactly("Mail2", "Mailing");
	}

	@Test
	void anotherNodeListsOnlyTheActiveOperations() {
		String first = repeatSlowly();
		String second = repeatSlowly();
		assertThat(this.otherNode.active().join()).extracting(BulkProgress::id).containsExactly(first, second);
		this.otherNode.stop(first).join();
		this.time.advance(Duration.ofSeconds(1));
		assertThat(this.otherNode.active().join()).extracting(BulkProgress::id).containsExactly(second);
		this.connection = new CompletableFuture<>();
		this.time.advance(Duration.ofSeconds(31));
		assertThat(this.otherNode.active().join()).isEmpty();
	}

	@Test
	void operationThatIsMissingFromTheListAddsItselfAgain() {
		String id = repeatSlowly();
		this.store.release(HUB, Instant.MAX, 10);
		assertThat(this.otherNode.active().join()).isEmpty();
		this.time.advance(Duration.ofSeconds(1));
		assertThat(this.otherNode.active().join()).extracting(BulkProgress::id).containsExactly(id);
	}

	@Test
	void dropSparesOlderAndNewerMessagesThatFailAfterTheSummary() {
		fail(add("b"), "Broken");
		long older = add("a");
		fail(add("b"), "Broken");
		fail(add("c"), "Other");
		Group seen = summary().groups().get(0);
		fail(older, "Broken");
		fail(add("a"), "Broken");
		assertThat(drop(seen).changed()).isEqualTo(2);
		assertThat(summary().letters()).extracting(MessageInfo::processId).containsExactly("a", "a", "c");
	}

	@Test
	void dropAfterAnExpiredSummaryIsRefusedIfAMessageHasTakenThePlaceOfASeenOne() {
		long unseen = add("a");
		addDeadLetters(2);
		Group seen = summary().groups().get(0);
		this.store.release(HUB, Instant.MAX, 10);
		this.store.repeat(HUB, unseen + 1);
		fail(unseen, "Broken");
		assertThat(drop(seen).status()).isEqualTo(Status.REFUSED);
		assertThat(summary().letters()).hasSize(2);
	}

	@Test
	void dropSparesMessagesThatFailOrAreRedrivenWhileItRuns() {
		long unseen = add("b");
		addDeadLetters(3);
		String id = start(BulkRequest.parse(Action.DROP, DeadLetterFilter.ALL, summary().selection().toString(), "1"))
			.id();
		fail(unseen, "Broken");
		this.store.repeat(HUB, unseen + 2);
		assertProgressAfter(5, id, Status.COMPLETED, 2);
		assertThat(this.store.findExisting(HUB, List.of(unseen, unseen + 2))).hasSize(2);
	}

	@Test
	void messageThatFailsAgainIsNotRedrivenTwice() {
		String id = repeatSlowly();
		fail(1, "Broken");
		this.store.drop(HUB, 5);
		addDeadLetters(1);
		assertProgressAfter(10, id, Status.COMPLETED, 4);
		assertThat(summary().letters()).hasSize(2);
	}

	@Test
	void anotherNodeFollowsAndStopsAnOperation() {
		String id = repeatSlowly();
		assertProgressAfter(2, id, Status.RUNNING, 2);
		this.otherNode.stop(id).join();
		assertProgressAfter(60, id, Status.STOPPED, 3);
		assertThat(summary().letters()).hasSize(2);
	}

	@Test
	void operationOfAnUnresponsiveNodeIsInterruptedAndDoesNotResume() {
		String id = repeatSlowly();
		assertProgressAfter(1, id, Status.RUNNING, 1);
		this.connection = new CompletableFuture<>();
		assertProgressAfter(31, id, Status.INTERRUPTED, 1);
		this.connection.complete(null);
		assertProgressAfter(10, id, Status.INTERRUPTED, 2);
		assertThat(summary().letters()).hasSize(3);
	}

	@Test
	void failureOfTheDatabaseInterruptsAnOperation() {
		String id = repeatSlowly();
		this.connection = new CompletableFuture<>();
		CompletableFuture<?> broken = this.connection;
		this.time.advance(Duration.ofSeconds(1));
		this.connection = CompletableFuture.completedFuture(true);
		broken.completeExceptionally(new IllegalStateException("Connection lost"));
		assertProgressAfter(10, id, Status.INTERRUPTED, 1);
		assertThat(this.otherNode.progress(id).join().orElseThrow().reason()).startsWith("Connection lost");
	}

	@Test
	void lossOfTheQuorumInterruptsAnOperation() {
		String id = repeatSlowly();
		this.quorum = false;
		assertProgressAfter(10, id, Status.INTERRUPTED, 1);
	}

	@Test
	void storedFormatOfTheProgressIsRead() {
		this.store.add(HUB, List.of(new NewMessage("processhub.bulk", "processhub.call-reply:bulk:0123456789abcdef",
				"processhub.call-reply", "DROP STOPPED 9 4 2026-01-01T00:00:00Z".getBytes(StandardCharsets.UTF_8),
				Instant.EPOCH, Instant.MAX)));
		assertProgressAfter(1, "0123456789abcdef", Status.STOPPED, 4);
	}

	private void assertProgressAfter(int seconds, String id, Status status, long changed) {
		this.time.advance(Duration.ofSeconds(seconds));
		assertThat(this.otherNode.progress(id).join().orElseThrow())
			.extracting(BulkProgress::status, BulkProgress::changed)
			.containsExactly(status, changed);
	}

	private String repeatSlowly() {
		addDeadLetters(5);
		return start(
				BulkRequest.parse(Action.REPEAT, new DeadLetterFilter(null, "Mail", null, null, null, null), null, "1"))
			.id();
	}

	private BulkProgress drop(Group group) {
		return start(
				BulkRequest.parse(Action.DROP, new DeadLetterFilter(group.cause().id(), null, null, null, null, null),
						group.selection().toString(), "1000000"));
	}

	private BulkProgress start(BulkRequest request) {
		return this.node.start(request, CompletableFuture.completedFuture(true)).join();
	}

	private DeadLetterSummary summary() {
		return this.otherNode.summarize(DeadLetterFilter.ALL).join();
	}

	private void addDeadLetters(int count) {
		IntStream.range(0, count).forEach((i) -> fail(add("a"), "Broken"));
	}

	private long add(String recipient) {
		this.store.add(HUB, List.of(new NewMessage(recipient, null, "Mail", new byte[0], Instant.EPOCH, null)));
		return this.store.lastMessageId();
	}

	private void fail(long id, String error) {
		this.store.fail(HUB, this.store.find(HUB, id).orElseThrow(), 1, error, null);
	}

	private DeadLetterService createNode(Supplier<CompletableFuture<?>> connection) {
		MessageTable table = mock();
		given(table.store()).willReturn(this.store);
		given(table.queryForCaller(any())).willAnswer((call) -> connection.get()
			.thenApply((connected) -> call.<BiFunction<MessageStore, String, ?>>getArgument(0).apply(this.store, HUB)));
		WorkflowMessages messages = mock();
		Journals journals = mock();
		given(messages.journals()).willReturn(journals);
		given(messages.dropDeadLetters(any(), any(), any()))
			.willAnswer((call) -> this.store.dropDeadLetters(HUB, call.getArgument(2), (letter) -> Optional.empty()));
		return new DeadLetterService(
				new HubContext(HUB, mock(), Map.of(), Duration.ZERO, this.time, Runnable::run, new Random(0)), table,
				new MessageBacklog(messages, mock()), () -> this.quorum, mock());
	}

}
