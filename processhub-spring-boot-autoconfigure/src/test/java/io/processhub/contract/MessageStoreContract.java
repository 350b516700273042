/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.contract;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import io.processhub.MessageInfo;
import io.processhub.MessageStatus;
import io.processhub.store.CompletedMessage;
import io.processhub.store.HandledMessage;
import io.processhub.store.ListedProcess;
import io.processhub.store.MessageStore;
import io.processhub.store.MessageStore.Slice;
import io.processhub.store.MissingMessageException;
import io.processhub.store.NewMessage;
import io.processhub.store.ProcessStore;
import io.processhub.store.QueueRead;
import io.processhub.store.RemoveRequest;
import io.processhub.store.RunRecord;
import io.processhub.store.RunUpdate;
import io.processhub.store.SleepRequest;
import io.processhub.store.StateCommit;
import io.processhub.store.StateCommit.Change;
import io.processhub.store.StateSave;
import io.processhub.store.StoredMessage;
import io.processhub.store.StoredProcess;
import io.processhub.store.StoredState;
import io.processhub.store.TakeCause;
import io.processhub.store.TakeRequest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.tuple;

/**
 * What a {@link ProcessStore} must do that also has durable messages and lists its
 * processes. Extend this class to test your own.
 */
public abstract class MessageStoreContract extends RequestStoreContract {

	private static final Instant NOW = Instant.parse("2030-01-01T00:00:00Z");

	private String hub = "";

	@BeforeEach
	void useAnotherHub() {
		this.hub = "hub-" + UUID.randomUUID();
	}

	@Test
	void pauseOfATaskIsKeptUntilItEnds() {
		MessageStore store = messages();
		store.setTaskPaused(this.hub, "a", true);
		store.setTaskPaused(this.hub, "a", true);
		store.setTaskPaused("other-" + this.hub, "b", true);
		store.release(this.hub, NOW, 10);
		store.cancel(this.hub, "processhub.paused:a");
		assertThat(store.findPausedTasks(this.hub, Set.of("a", "A", "b"))).containsExactly("a");
		assertThat(store.recipients(this.hub, "", 10).items()).isEmpty();
		store.setTaskPaused(this.hub, "a", false);
		assertThat(store.findPausedTasks(this.hub, Set.of("a"))).isEmpty();
	}

	@Test
	void batchOfDeadLettersIsRedriven() {
		List<Long> ids = addDeadLetters("x", "y", "z");
		messages().repeat(this.hub, ids.get(0));
		assertThat(messages().repeatAll("other", MessageStatus.FAILED, ids)).isEmpty();
		assertThat(messages().repeatAll(this.hub, MessageStatus.FAILED, ids)).containsOnly(ids.get(1), ids.get(2));
		assertThat(waiting("a")).extracting(StoredMessage::attempts).containsExactly(0, 0, 0);
	}

	@Test
	void batchOfDeadLettersIsReplacedWithOutcomesOnce() {
		MessageStore store = messages();
		String large = "x".repeat(750_000);
		List<Long> ids = addDeadLetters(large, large, large, "small", "plain");
		Function<StoredMessage, Optional<NewMessage>> outcomes = (letter) -> Optional
			.of(message("requester", "" + letter.body().length))
			.filter((outcome) -> letter.id() != ids.get(4));
		assertThat(store.dropDeadLetters("other", ids, outcomes)).isEmpty();
		assertThat(store.dropDeadLetters(this.hub, ids, outcomes)).hasSameElementsAs(ids);
		assertThat(store.dropDeadLetters(this.hub, ids, outcomes)).isEmpty();
		assertThat(texts(waiting("requester"))).containsExactly("750000", "750000", "750000", "5");
	}

	@Test
	void batchSparesADeadLetterThatHasBeenRedriven() {
		MessageStore store = messages();
		List<Long> ids = addDeadLetters("x");
		store.repeat(this.hub, ids.get(0));
		assertThat(store.dropDeadLetters(this.hub, ids, (letter) -> Optional.empty())).isEmpty();
		assertThat(texts(waiting("a"))).containsExactly("x");
	}

	private List<Long> addDeadLetters(String... texts) {
		Stream.of(texts).forEach((text) -> add(message("a", text)));
		List<Long> ids = messages().listOf(this.hub, MessageStatus.WAITING, "a", 0, 10)
			.stream()
			.map(MessageInfo::id)
			.toList();
		ids.forEach((id) -> messages().fail(this.hub, messages().find(this.hub, id).orElseThrow(), 1, "error", null));
		return ids;
	}

	@Test
	void runRecordIsSetOnlyIfItHasTheExpectedValue() {
		add(message("a", "1"));
		StoredMessage message = waiting("a").get(0);
		RunRecord started = new RunRecord(2, 0);
		RunRecord probed = started.withProbe(NOW.toEpochMilli());
		messages().updateRuns(this.hub, List.of(runs(message, started)));
		Stream.of(started.withNextStart(), probed)
			.forEach((other) -> messages().compareAndSetRun(this.hub, other, runs(message, probed)));
		assertThat(messages().findRuns(this.hub, List.of(message.id()))).containsValue(started);
		messages().compareAndSetRun(this.hub, started, runs(message, probed));
		assertThat(messages().findRuns(this.hub, List.of(message.id()))).containsValue(probed);
	}

	@Test
	void startsAreRecordedOnlyWhileAMessageIsWaitingAndEndWithAFailure() {
		MessageStore store = messages();
		add(message("a", "1"));
		StoredMessage message = waiting("a").get(0);
		long id = message.id();
		assertThat(store.lastMessageId()).isGreaterThanOrEqualTo(id);
		assertThat(store.findRuns(this.hub, List.of(id, id + 1))).isEqualTo(Map.of(id, RunRecord.NONE));
		RunUpdate started = runs(message, new RunRecord(2, 7));
		store.updateRuns(this.hub, List.of(runs(message, new RunRecord(1, 0)), started));
		store.fail(this.hub, message, 1, "failed", null);
		store.updateRuns(this.hub, List.of(started));
		store.compareAndSetRun(this.hub, RunRecord.NONE, started);
		assertThat(store.findRuns(this.hub, List.of(id))).isEmpty();
		store.repeat(this.hub, id);
		assertThat(store.findRuns(this.hub, List.of(id))).containsValue(RunRecord.NONE);
		store.updateRuns(this.hub, List.of(runs(message, new RunRecord(1, 0)), started));
		assertThat(store.listOf(this.hub, MessageStatus.WAITING, "a", 0, 1))
			.extracting(MessageInfo::starts, MessageInfo::error, MessageInfo::attempts)
			.containsExactly(tuple(2, "failed", 0));
	}

	@Test
	void equalMessagesHaveDifferentStamps() {
		takeUnder(10, "a");
		add(message("a", "same"), message("a", "same"));
		messages().save(this.hub, List.of(commit(10, 1, new Change(1, message("a", "same")))));
		assertThat(waiting("a")).extracting(StoredMessage::stamp).hasSize(3).doesNotHaveDuplicates().doesNotContain(0L);
	}

	@Test
	void messagesAreReadInOrderForEachProcess() {
		add(message("b", "1"), message("a", "2"), message("b", "3"), message("B", "4"), message("b", "5"));
		messages().add("other-" + this.hub, List.of(message("a", "foreign")));
		Map<String, Slice<StoredMessage>> queues = messages().read(this.hub, List.of("a", "b", "c"), 2);
		assertThat(queues).containsOnlyKeys("a", "b");
		assertThat(texts(queues.get("b").items())).containsExactly("1", "3");
		assertThat(texts(queues.get("a").items())).containsExactly("2");
		assertThat(List.of(queues.get("a").more(), queues.get("b").more())).containsExactly(false, true);
		assertThat(messages().recipients(this.hub, "", 10).items()).containsExactlyInAnyOrder("B", "a", "b");
		assertThat(messages().recipients(this.hub, "a", 2)).isEqualTo(new Slice<>(List.of("b"), true));
	}

	@Test
	void largeMessagesComeWholeAndInTheirPlace() {
		List<String> sent = List.of("first", "\"".repeat(1 << 20), "x".repeat(20_000), "last");
		sent.forEach((text) -> add(message("a", text)));
		List<StoredMessage> read = new ArrayList<>();
		for (boolean more = true; more;) {
			Slice<StoredMessage> next = messages().read(this.hub, List.of("a"), 10).get("a");
			read.addAll(next.items());
			messages().remove(this.hub,
					next.items().stream().map((each) -> new HandledMessage(each.id(), null)).toList());
			more = next.more();
		}
		assertThat(texts(read).equals(sent)).isTrue();
	}

	@Test
	void keyCountsUntilItsTimeIsOver() {
		add(keyed("鍵 k", "1"), keyed("鍵 k", "2"), keyed("鍵 K", "3"), keyed("鍵 k ", "4"), message("a", "5"));
		assertThat(texts(waiting("a"))).containsExactly("1", "3", "4", "5");
		messages().remove(this.hub, waiting("a").stream().map((each) -> new HandledMessage(each.id(), NOW)).toList());
		messages().release(this.hub, NOW.minusMillis(1), 10);
		add(keyed("鍵 k", "6"));
		assertThat(waiting("a")).isEmpty();
		assertThat(messages().release(this.hub, NOW, 10).items()).isEmpty();
		add(keyed("鍵 k", "7"));
		assertThat(texts(waiting("a"))).containsExactly("7");
	}

	@Test
	void delayedMessagesWaitFromTheirTimeOn() {
		add(new NewMessage("a", null, "Text", bytes("1"), NOW, NOW.plusSeconds(2)),
				new NewMessage("b", null, "Text", bytes("2"), NOW, NOW.plusSeconds(1)));
		assertThat(messages().release(this.hub, NOW, 10).items()).isEmpty();
		assertThat(messages().release(this.hub, NOW.plusSeconds(2), 1)).isEqualTo(new Slice<>(List.of("b"), true));
		assertThat(messages().read(this.hub, List.of("a", "b"), 10)).containsOnlyKeys("b");
		assertThat(messages().listAfter(this.hub, MessageStatus.DELAYED, "", 10)).extracting(MessageInfo::dueAt)
			.containsExactly(NOW.plusSeconds(2));
	}

	@Test
	void failedMessageIsKeptUntilItIsRepeatedOrDropped() {
		add(keyed("k", "1"));
		StoredMessage message = waiting("a").get(0);
		long id = message.id();
		messages().fail(this.hub, message, 1, "first", NOW);
		messages().release(this.hub, NOW, 10);
		messages().fail(this.hub, message, 1, "first, once more", NOW);
		assertThat(waiting("a")).extracting(StoredMessage::attempts).containsExactly(1);
		messages().fail(this.hub, message, 2, "誤".repeat(4000), null);
		messages().release(this.hub, NOW.plusSeconds(1_000_000), 10);
		assertThat(messages().listOf(this.hub, MessageStatus.FAILED, "a", 0, 10)).containsExactly(
				new MessageInfo(id, "a", "Text", "k", MessageStatus.FAILED, NOW, null, 2, "誤".repeat(4000), 0));
		assertThat(messages().listOf(this.hub, MessageStatus.FAILED, "a", id, 10)).isEmpty();
		assertThat(messages().repeat("other", id)).isEmpty();
		assertThat(messages().repeat(this.hub, id)).contains("a");
		assertThat(waiting("a")).extracting(StoredMessage::attempts).containsExactly(0);
		assertThat(List.of(messages().drop("other", id), messages().drop(this.hub, id), messages().drop(this.hub, id)))
			.containsExactly(false, true, false);
	}

	@Test
	void onlyTheInstanceThatHasTheProcessChangesMessages() {
		takeUnder(20, "a");
		add(message("a", "in"));
		Change[] changes = { new Change(1, new HandledMessage(waiting("a").get(0).id(), null)),
				new Change(1, message("b", "out")) };
		assertThat(messages().save(this.hub, List.of(commit(10, 1, changes)))).containsExactly(false);
		assertThat(messages().recipients(this.hub, "", 10).items()).containsExactly("a");
		assertThat(messages().save(this.hub, List.of(commit(20, 1, changes)))).containsExactly(true);
		assertThat(messages().recipients(this.hub, "", 10).items()).containsExactly("b");
		assertThat(store().state(this.hub, "a").state()).isEqualTo(bytes("1"));
	}

	@Test
	void savesThatAreRepeatedOrOvertakenSendOnce() {
		takeUnder(10, "a");
		Change[] all = IntStream.rangeClosed(1, 4)
			.mapToObj((i) -> new Change(i, message("b", "" + i)))
			.toArray(Change[]::new);
		for (List<Integer> revisions : List.of(List.of(2), List.of(2), List.of(1), List.of(3, 4, 3))) {
			assertThat(messages().save(this.hub,
					revisions.stream().map((revision) -> commit(10, revision, Arrays.copyOf(all, revision))).toList()))
				.containsOnly(true);
		}
		assertThat(texts(waiting("b"))).containsExactly("1", "2", "3", "4");
		assertThat(store().state(this.hub, "a").state()).isEqualTo(bytes("4"));
	}

	@Test
	void lateSaveChangesNothingAfterASleepThatWasTakenBack() {
		takeUnder(10, "a");
		StateCommit late = commit(10, 1, new Change(1, message("b", "once")));
		messages().save(this.hub, List.of(late, commit(10, 2)));
		store().sleep(this.hub, List.of(new SleepRequest("a", 10, null)));
		takeUnder(10, "a");
		messages().save(this.hub, List.of(late));
		store().save(this.hub, List.of(late.save()));
		assertThat(texts(waiting("b"))).containsExactly("once");
		assertThat(store().state(this.hub, "a").state()).isEqualTo(bytes("2"));
	}

	@Test
	void processesAreListedByPrefixInPages() {
		Stream.of("a_1", "a_2", "a_3", "a_4", "ab1", "b").forEach((id) -> takeUnder(10, id));
		store().sleep(this.hub, List.of(new SleepRequest("a_2", 10, NOW)));
		store().remove(this.hub, List.of(new RemoveRequest("a_3", 1, 0, 0)));
		assertThat(store().list(this.hub, "a_", "", 2))
			.extracting((each) -> each.process().id(), ListedProcess::asleep, ListedProcess::wakeAt)
			.containsExactly(tuple("a_1", false, null), tuple("a_2", true, NOW));
		assertThat(store().list(this.hub, "a_", "a_2", 10)).extracting((each) -> each.process().id())
			.containsExactly("a_4");
		assertThat(store().list(this.hub, "", "", 10)).hasSize(5);
		assertThat(store().state(this.hub, "nobody").state()).isNull();
	}

	@Test
	void callReplyIsNeverDeliveredAndStaysUntilItsErasureOrExpiry() {
		MessageStore workflows = messages();
		Stream.of("a", "b")
			.forEach((id) -> add(
					new NewMessage(id, id, NewMessage.CALL_REPLY_NAME, bytes(id), NOW, NOW.plusSeconds(1))));
		workflows.release(this.hub, NOW, 10);
		workflows.forgetKeys(this.hub, List.of("b"));
		assertThat(workflows.findCallReplies(this.hub, List.of("a", "b"))).containsOnlyKeys("a")
			.containsEntry("a", bytes("a"));
		assertThat(workflows.findCallReplies("other", List.of("a"))).isEmpty();
		assertThat(workflows.release(this.hub, NOW.plusSeconds(1), 10).items()).isEmpty();
		assertThat(workflows.findCallReplies(this.hub, List.of("a"))).isEmpty();
	}

	@Test
	void messageHasOneOutcomeAndOnlyFromItsOwner() {
		MessageStore workflows = messages();
		takeUnder(10, "a");
		add(keyed("k", "request"));
		HandledMessage request = new HandledMessage(waiting("a").get(0).id(), NOW);
		CompletedMessage stale = new CompletedMessage(request, message("b", "stale"), "a", 9);
		CompletedMessage first = new CompletedMessage(request, message("b", "first"), "a", 10);
		CompletedMessage second = new CompletedMessage(request, message("b", "second"), "a", 0);
		assertThat(workflows.find(this.hub, request.id())).map(StoredMessage::key).contains("k");
		assertThat(workflows.findExisting(this.hub, List.of(request.id(), -1L))).containsExactly(request.id());
		assertThat(workflows.findBodies(this.hub, List.of(request.id(), -1L), 100)).containsOnlyKeys(request.id());
		assertThat(workflows.findBodies(this.hub, List.of(request.id()), 1)).isEmpty();
		assertThat(workflows.complete(this.hub, List.of(stale, first, second))).containsExactly(false, true, false);
		assertThat(workflows.complete(this.hub, List.of(second))).containsExactly(false);
		assertThat(texts(waiting("b"))).containsExactly("first");
		assertThat(workflows.find(this.hub, request.id())).isEmpty();
		assertThat(workflows.findExisting(this.hub, List.of(request.id()))).isEmpty();
		workflows.forgetKeys(this.hub, List.of("b"));
		add(keyed("k", "duplicate"));
		workflows.forgetKeys(this.hub, List.of("a"));
		add(keyed("k", "new"));
		assertThat(texts(waiting("a"))).containsExactly("new");
	}

	@Test
	void messageThatHasOnlyTheIdOfAHandledOneIsLeftAlone() {
		MessageStore workflows = messages();
		takeUnder(10, "a");
		add(message("a", "new"), message("a", "old"));
		StoredMessage stored = waiting("a").get(0);
		StoredMessage lost = new StoredMessage(stored.id(), null, 0, bytes("old"), waiting("a").get(1).stamp());
		assertThat(stored.stamp()).isNotZero();
		assertThat(workflows.find(this.hub, stored.id())).map(StoredMessage::stamp).contains(stored.stamp());
		for (HandledMessage removal : List.of(HandledMessage.of(lost, null), HandledMessage.of(lost, NOW))) {
			workflows.remove(this.hub, List.of(removal));
			assertThat(workflows.complete(this.hub, List.of(new CompletedMessage(removal, message("b", "x"), "a", 0))))
				.containsExactly(false);
			assertThat(workflows.complete(this.hub, List.of(new CompletedMessage(removal, message("b", "x"), "a", 10))))
				.containsExactly(false);
		}
		workflows.save(this.hub, List.of(commit(10, 1, new Change(1, HandledMessage.of(lost, null)),
				new Change(1, HandledMessage.ofKey(stored.id(), "cancelled")))));
		RunUpdate started = runs(lost, new RunRecord(1, 0));
		workflows.updateRuns(this.hub, List.of(started));
		workflows.compareAndSetRun(this.hub, RunRecord.NONE, started);
		assertThat(workflows.findRuns(this.hub, List.of(stored.id()))).containsValue(RunRecord.NONE);
		workflows.fail(this.hub, lost, 1, "error", null);
		workflows.replaceWithDeadLetter(this.hub, lost, message("b", "dead"), 1, "error");
		assertThat(workflows.beginRequests(this.hub, Map.of(stored.id(), "lost"))).isEmpty();
		assertThat(texts(waiting("a"))).containsExactly("new", "old");
		assertThat(waiting("b")).isEmpty();
		workflows.fail(this.hub, waiting("a").get(1), 1, "error", null);
		workflows.remove(this.hub, List.of(HandledMessage.of(stored, null)));
		assertThat(waiting("a")).isEmpty();
	}

	@Test
	void commitNeedsItsBaseAndItsRequiredMessages() {
		MessageStore workflows = messages();
		takeUnder(10, "a");
		add(message("a", "first"), message("a", "second"));
		workflows.remove(this.hub, waiting("a").stream().map((each) -> HandledMessage.of(each, null)).toList());
		add(message("a", "present"), message("a", "lost"));
		List<StoredMessage> read = waiting("a");
		assertThat(read.get(0).stamp()).isNotZero();
		workflows.drop(this.hub, read.get(1).id());
		Change present = new Change(1, HandledMessage.of(read.get(0), null).withRequired(true));
		Change lost = new Change(1, HandledMessage.of(read.get(1), null).withRequired(true));
		Change sent = new Change(1, message("b", "sent"));
		assertThatExceptionOfType(MissingMessageException.class)
			.isThrownBy(() -> workflows.save(this.hub, List.of(commit(10, 1, present, lost, sent))));
		StateSave ahead = new StateSave("a", 10, 2, StoredState.NONE, 1);
		assertThat(workflows.save(this.hub, List.of(new StateCommit(ahead, List.of(present, sent)))))
			.containsExactly(false);
		assertThat(store().state(this.hub, "a").state()).isNull();
		assertThat(texts(waiting("a"))).containsExactly("present");
		for (int attempt = 0; attempt < 2; attempt++) {
			assertThat(workflows.save(this.hub, List.of(commit(10, 1, present, sent)))).containsExactly(true);
		}
		assertThat(waiting("a")).isEmpty();
		assertThat(texts(waiting("b"))).containsExactly("sent");
	}

	@Test
	void repeatedCompletionAddsNoSecondOutcome() {
		MessageStore workflows = messages();
		add(keyed("k", "1"), message("a", "2"));
		List<CompletedMessage> both = waiting("a").stream()
			.map((each) -> new CompletedMessage(new HandledMessage(each.id(), (each.key() != null) ? NOW : null),
					message("b", "reply " + each.key()), "a", 0))
			.toList();
		assertThat(workflows.complete("other-" + this.hub, both)).containsExactly(false, false);
		assertThat(workflows.complete(this.hub, both)).containsExactly(true, true);
		assertThat(workflows.complete(this.hub, both)).containsExactly(false, false);
		assertThat(texts(waiting("b"))).containsExactly("reply k", "reply null");
	}

	@Test
	void eachReadOfABatchHasItsOwnStartAndLimit() {
		MessageStore workflows = messages();
		add(message("a", "1"), message("a", "2"), message("b", "3"), message("b", "4"));
		List<QueueRead> reads = Stream
			.concat(IntStream.range(0, 40).mapToObj((i) -> new QueueRead("empty" + i, 0, 1)),
					Stream.of(new QueueRead("a", 0, 1), new QueueRead("b", waiting("b").get(0).id(), 5)))
			.toList();
		assertThat(workflows.readAll(this.hub, reads)).hasSize(2)
			.extractingByKeys("a", "b")
			.extracting((queue) -> texts(queue.items()), Slice::more)
			.containsExactly(tuple(List.of("1"), true), tuple(List.of("4"), false));
	}

	@Test
	void waitingMessageIsReplacedWithADeadLetterOnce() {
		MessageStore workflows = messages();
		add(message("a", "failure"));
		StoredMessage replaced = waiting("a").get(0);
		workflows.updateRuns(this.hub, List.of(runs(replaced, new RunRecord(1, 0))));
		Stream.of("b", "c")
			.forEach((to) -> workflows.replaceWithDeadLetter(this.hub, replaced, message(to, "request"), 3, "error"));
		assertThat(workflows.listAfter(this.hub, MessageStatus.FAILED, "", 10))
			.extracting(MessageInfo::processId, MessageInfo::attempts, MessageInfo::error, MessageInfo::starts)
			.containsExactly(tuple("b", 3, "error", 0));
		workflows.repeat(this.hub, replaced.id());
		assertThat(texts(waiting("b"))).containsExactly("request");
	}

	@Test
	void onlyDelayedMessagesAreCancelled() {
		MessageStore workflows = messages();
		add(keyed("k", "1"), message("a", "2"), message("a", "3"));
		long id = waiting("a").get(0).id();
		assertThat(texts(workflows.readAfter(this.hub, "a", id, 1).items())).containsExactly("2");
		assertThat(workflows.cancel(this.hub, "k")).isFalse();
		workflows.fail(this.hub, waiting("a").get(0), 1, "error", NOW);
		assertThat(workflows.cancel("other-" + this.hub, "k")).isFalse();
		assertThat(workflows.findDelayed(this.hub, "k")).contains(id);
		assertThat(workflows.cancel(this.hub, "k")).isTrue();
		assertThat(workflows.find(this.hub, id)).isEmpty();
	}

	@Test
	void cancellationFreesARetainedKey() {
		MessageStore workflows = messages();
		add(keyed("k", "1"));
		assertThat(workflows.findHandled(this.hub, "k")).isEmpty();
		workflows.remove(this.hub, List.of(new HandledMessage(waiting("a").get(0).id(), NOW)));
		assertThat(workflows.findHandled(this.hub, "k")).isPresent();
		assertThat(workflows.cancel(this.hub, "k")).isFalse();
		add(keyed("k", "2"));
		assertThat(texts(waiting("a"))).containsExactly("2");
	}

	@Test
	void largeCommitKeepsTheOrderAndSkipsDuplicates() {
		takeUnder(10, "a");
		List<String> texts = IntStream.range(0, 510).mapToObj(String::valueOf).toList();
		Change[] changes = Stream
			.concat(Stream.of(keyed("k", "0"), keyed("k", "duplicate")),
					texts.stream().skip(1).map((text) -> message("a", text)))
			.map((message) -> new Change(1, message))
			.toArray(Change[]::new);
		messages().save(this.hub, List.of(commit(10, 1, changes), commit(10, 2, changes)));
		List<String> read = new ArrayList<>();
		for (List<StoredMessage> page = waiting("a"); !page.isEmpty(); page = waiting("a")) {
			read.addAll(texts(page));
			messages().remove(this.hub, page.stream().map((each) -> new HandledMessage(each.id(), null)).toList());
		}
		assertThat(read).isEqualTo(texts);
	}

	@Test
	void processesAreRemovedOnACondition() {
		ProcessStore workflows = store();
		List<String> ids = List.of("a", "b");
		ids.forEach((id) -> takeUnder(10, id));
		workflows.sleep(this.hub, List.of(new SleepRequest("a", 10, null)));
		assertThat(workflows.removeIf(this.hub, ids, (process, passivated) -> passivated)).extracting(StoredProcess::id)
			.containsExactly("a");
		assertThat(workflows.removeIf(this.hub, ids, (process, passivated) -> true)).extracting(StoredProcess::id)
			.containsExactly("b");
		assertThat(workflows.list(this.hub, "", "", 10)).isEmpty();
	}

	private MessageStore messages() {
		return store().messages();
	}

	private void add(NewMessage... messages) {
		messages().add(this.hub, List.of(messages));
	}

	private void takeUnder(long epoch, String id) {
		store().take(this.hub, List.of(new TakeRequest(id, 1, 1, epoch, "node", bytes("{}"), TakeCause.STARTED)));
	}

	private List<StoredMessage> waiting(String id) {
		return messages().read(this.hub, List.of(id), 100).getOrDefault(id, new Slice<>(List.of(), false)).items();
	}

	private static StateCommit commit(long epoch, long revision, Change... changes) {
		return new StateCommit(new StateSave("a", epoch, revision, new StoredState(1, bytes("" + revision), null)),
				List.of(changes));
	}

	private static NewMessage message(String id, String text) {
		return new NewMessage(id, null, "Text", bytes(text), NOW, null);
	}

	private static RunUpdate runs(StoredMessage message, RunRecord record) {
		return new RunUpdate(message.id(), message.stamp(), record);
	}

	private static NewMessage keyed(String key, String text) {
		return new NewMessage("a", key, "Text", bytes(text), NOW, null);
	}

	private static List<String> texts(List<StoredMessage> messages) {
		return messages.stream().map((each) -> new String(each.body(), StandardCharsets.UTF_8)).toList();
	}

	private static byte[] bytes(String text) {
		return text.getBytes(StandardCharsets.UTF_8);
	}

}
