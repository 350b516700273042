/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.frozen;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.Collectors;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;

import io.processhub.FailedReminder;
import io.processhub.IdempotencyKeyMismatchException;
import io.processhub.JournalEntry;
import io.processhub.JournalQuery;
import io.processhub.MessageHandlerException;
import io.processhub.MessageInfo;
import io.processhub.MessageStatus;
import io.processhub.ProcessCallException;
import io.processhub.ProcessHubOperations;
import io.processhub.ProcessInfo;
import io.processhub.ProcessNotFoundException;
import io.processhub.ProcessReference;
import io.processhub.RestartPolicy;
import io.processhub.SendOptions;
import io.processhub.StoredProcessInfo;
import io.processhub.StoredQuery;
import io.processhub.frozen.Shop.Address;
import io.processhub.frozen.Shop.Charge;
import io.processhub.frozen.Shop.Declined;
import io.processhub.frozen.Shop.GetStatus;
import io.processhub.frozen.Shop.Mail;
import io.processhub.frozen.Shop.Receipt;
import io.processhub.frozen.Shop.Status;
import io.processhub.frozen.Shop.Step;
import io.processhub.frozen.Shop.Till;
import io.processhub.frozen.Shop.Totals;
import io.processhub.store.jdbc.migration.UpgradePath;

import static io.processhub.frozen.UpgradedShop.await;
import static io.processhub.frozen.UpgradedShop.readAll;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.tuple;

/**
 * Everything in a {@link FrozenDatabase} must still be there after the upgrade, and its
 * workflows must finish. The tests use only the public API, so that they hold whatever
 * becomes of the tables. They share one node, and each has processes of its own.
 */
@TestInstance(Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init")
abstract class FrozenDatabaseContract {

	private static final Instant DISTANT = Instant.parse("2124-01-01T00:00:00Z");

	private static final String LONG_ID = "order-" + "long".repeat(120);

	private static final String CHARGES = "processhub.task:charge:";

	private final FrozenDatabase database;

	private final UpgradePath path;

	@AutoClose
	private UpgradedShop shop;

	private ProcessHubOperations hub;

	private List<StoredProcessInfo> storedAtStart;

	FrozenDatabaseContract(FrozenDatabase database, UpgradePath path) {
		this.database = database;
		this.path = path;
	}

	@BeforeAll
	void upgrade() {
		this.shop = new UpgradedShop(this.database, this.path);
		this.hub = this.shop.hub("default");
		await().until(() -> !this.hub.isPartitioned() && !this.shop.hub("archive").isPartitioned()
				&& this.hub.contains("desk-main"));
		this.storedAtStart = readAll((cursor) -> this.hub.stored(StoredQuery.all().after(cursor)).join());
	}

	@Test
	void storedProcessesAreListed() {
		// The node may already have deleted the first of these, and created the second
		List<String> changing = List.of("session-expired", "order-overdue-message");
		assertThat(this.storedAtStart.stream()
			.filter((process) -> !changing.contains(process.id()))
			.collect(Collectors.groupingBy(StoredProcessInfo::type, Collectors.counting())))
			.isEqualTo(Map.of("account", 4L, "desk", 8L, "office", 1L, "order", 38L, "shipment", 1L));
		assertThat(this.storedAtStart)
			.extracting(StoredProcessInfo::id, StoredProcessInfo::tag, StoredProcessInfo::asleep,
					StoredProcessInfo::nextReminder)
			.contains(tuple("desk-main", "desks", false, null), tuple("order-reminders", null, true, DISTANT),
					tuple("order-completed", null, true, null), tuple(LONG_ID, null, true, null));
	}

	@Test
	void activeAndFailedProcessesRunAgainWithTheirSpecAndState() {
		await().until(() -> this.hub.contains("office") && this.hub.contains("desk-failed"));
		assertThat(List.of("desk-main", "desk-failed", "office", "account-active"))
			.allSatisfy((id) -> assertThat(this.shop.log(id)).containsExactly("opened"));
		assertThat(this.shop.status("desk-main").address()).isEqualTo(new Address("Zürich ☕", 3));
		ProcessInfo desk = this.hub.lookup("desk-main").orElseThrow();
		assertThat(desk.tag()).isEqualTo("desks");
		assertThat(desk.metadata()).isEqualTo(Map.of("owner", "O'Neil"));
		assertThat(desk.spec().restart()).isEqualTo(RestartPolicy.TRANSIENT);
		assertThat(desk.spec().shutdownTimeout()).hasSeconds(7);
	}

	@Test
	void processesWithSimilarIdsOrInAnotherHubKeepTheirOwnState() {
		assertThat(List.of("order-case", "order-Case", "order-cáse", "order-東京/🙂 %_'"))
			.allSatisfy((id) -> assertThat(this.shop.log(id)).containsExactly("opened " + id));
		assertThat(this.shop.hub("archive").call("order-case", new GetStatus(), Status.class).join().log())
			.containsExactly("archived");
	}

	@Test
	void stoppedProcessesStayStopped() {
		assertThat(this.storedAtStart).extracting(StoredProcessInfo::id)
			.doesNotContain("desk-stopped", "order-stopped", "order-deleted");
		assertFails(this.hub.call("desk-stopped", new GetStatus()), ProcessNotFoundException.class);
		this.shop.startDesk("desk-stopped");
		assertThat(this.shop.log("desk-stopped")).isEmpty();
		assertThat(this.shop.log("order-stopped")).isEmpty();
		assertThat(this.shop.log("order-reused")).containsExactly("second life");
	}

	@Test
	void processThatHasBeenPassivatedForTooLongExpires() {
		await().until(() -> this.hub.storedState("session-expired").join().isEmpty());
	}

	@Test
	void overdueRemindersActivateTheirProcesses() {
		this.shop.awaitRuns("overdue reminder", "failing reminder");
		this.shop.awaitFinished("order-overdue-reminder", "set a reminder for acme", "overdue reminder for acme");
		this.shop.awaitFinished("order-retrying", "set a failing reminder", "failing reminder");
		await().until(() -> this.shop.runs().contains("scheduled reminder"));
		assertThat(this.shop.status("order-cron").reminders()).containsOnlyKeys("schedule");
		await().until(() -> this.shop.status("order-skipped-reminder").reminders().isEmpty());
		assertThat(this.shop.runs()).doesNotContain("skipped reminder");
	}

	@Test
	void futureRemindersKeepTheirDueTimes() {
		Status status = this.shop.status("order-reminders");
		assertThat(status.log()).containsExactly("set reminders");
		assertThat(status.reminders()).containsOnlyKeys("renewal", "census").containsEntry("renewal", DISTANT);
		assertThat(status.reminders().get("census")).isBetween("2126-12-16T00:00:00Z", "2126-12-18T00:00:00Z");
	}

	@Test
	void failedReminderIsListedAndCanBeRedriven() {
		List<FailedReminder> failed = readAll((cursor) -> this.hub.failedReminders(cursor).join()).stream()
			.filter((reminder) -> reminder.dueAt() == null)
			.toList();
		assertThat(failed).extracting(FailedReminder::processId, FailedReminder::name)
			.containsExactly(tuple("order-failed-reminder", "doomed"));
		assertThat(failed.getFirst().error()).contains("The partner is unavailable");
		assertThat(this.hub.repeatReminder(failed.getFirst().id()).join()).isTrue();
		this.shop.awaitFinished("order-failed-reminder", "set a doomed reminder", "failing permanently");
	}

	@Test
	void resultsCanBeReadAndStayFinal() {
		assertThat(result("order-completed").join()).isEqualTo(new Receipt("early", 7));
		assertThat(result("order-completed-null").join()).isNull();
		ProcessCallException failure = assertFails(result("order-completed-exceptionally"), ProcessCallException.class);
		assertThat(failure.getExceptionType()).isEqualTo(Declined.class.getName());
		assertThat(failure.getExceptionMessage()).isEqualTo("Sold out");
		this.shop.perform("order-completed", "complete again", (context) -> context.complete(new Receipt("late", 8)));
		assertThat(result("order-completed").join()).isEqualTo(new Receipt("early", 7));
	}

	@Test
	void waitingParentsGetTheResultsOfTheirChildren() {
		assertThat(this.shop.status("order-parent").openRequests()).isEqualTo(5);
		this.shop.perform("order-child-shared", "complete", (context) -> context.complete(new Receipt("ticket", 1)));
		this.shop.perform(LONG_ID, "complete", (context) -> context.complete(new Receipt("voucher", 2)));
		this.shop.perform("order-child-doomed", "fail", (context) -> context.completeExceptionally(new Declined("No")));
		this.hub.stop("order-child-deleted").join().orThrow();
		this.shop.perform("order-parent", "cancel", (context) -> context.cancelRequest("unwanted"));
		this.shop.awaitFinished("order-parent", "start children", "cancel", "shared: reply ticket",
				"long: reply voucher", "doomed: declined", "deleted: unknown", "unwanted: cancelled unknown");
		this.shop.awaitFinished("order-second-parent", "share a child", "shared: reply ticket");
		this.shop.awaitFinished("order-former-parent", "share a child", "cancel child", "shared: cancelled unknown");
		this.shop.awaitFinished("order-child-shared", "shared", "shared", "shared", "complete");
	}

	@Test
	void openRequestsAreAnsweredOrCancelledByName() {
		assertThat(this.shop.status("order-named").openRequests()).isEqualTo(7);
		this.shop.perform("order-named", "cancel", (context) -> context.cancelRequest("unwanted"));
		this.shop.startDesk("desk-named");
		this.shop.awaitFinished("order-named", "make requests", "cancel", "plain: reply plain",
				"plain with a timeout: reply plain with a timeout", "named: reply named",
				"named with a deadline: reply named with a deadline", "unwanted: cancelled",
				"unwanted with a timeout: cancelled", "failing and unwanted: cancelled unknown");
		assertThat(this.shop.log("desk-named")).containsExactly("plain", "plain with a timeout", "named",
				"named with a deadline");
	}

	@Test
	void cancellationsThatTheCrashHasInterruptedAreApplied() {
		this.shop.startDesk("desk-cancelled");
		this.shop.awaitFinished("order-cancelling", "make a request", "cancel the request", "cancelled: cancelled");
		// A deleted requester has cancelled only the request that has a name
		this.shop.awaitFinished("desk-cancelled", "orphaned");
	}

	@Test
	void overdueRequestsTimeOutOnceAndGetLateReplies() {
		await().until(() -> this.shop.status("order-timeouts").openRequests() == 0);
		this.shop.startDesk("desk-timeouts");
		this.shop.awaitFinished("order-timeouts", "make a hasty request", "reported: unknown",
				"make requests with timeouts", "overdue: unknown", "past its deadline: cancelled",
				"reported: reply reported", "overdue: reply overdue");
		this.shop.awaitFinished("desk-timeouts", "reported", "overdue");
	}

	@Test
	void unhandledOutcomesReachTheirRequester() {
		this.shop.awaitFinished("order-busy", "make all requests", "answered: reply answered", "charged: reply charged",
				"exported: end of stream", "declined step: declined", "timed out: unknown", "withdrawn: cancelled",
				"child: declined", "dropped: unknown");
		assertThat(this.shop.runs()).doesNotContain("answered", "charged", "declined step", "child", "closed");
	}

	@Test
	void requestsThatWereCheckpointedWithoutAReplyFailOnce() {
		this.shop.awaitFinished("desk-checkpoint", "checkpointed");
		this.shop.awaitFinished("desk-named-checkpoint", "checkpointed and named");
		this.shop.awaitFinished("order-watchdogs", "ask desks", "checkpointed: unknown",
				"checkpointed and named: unknown");
	}

	@Test
	void largeFanOutCompletes() {
		assertThat(this.hub.call("shipment-1", new GetStatus(), Totals.class).join())
			.isEqualTo(new Totals(120, 72_600, 12, 1068));
		this.shop.startDesk("desk-south");
		assertThat(this.hub.reference("shipment-1").result(Totals.class, UpgradedShop.TIMEOUT).join())
			.isEqualTo(new Totals(1200, 720_600, 12, 0));
	}

	@Test
	void waitingMessagesArriveInOrderBeforeNewOnes() {
		this.hub.send("desk-waiting", new Step("third"), SendOptions.durable().key("waiting")).join();
		this.hub.send("desk-waiting", new Step("fourth"), SendOptions.durable()).join();
		this.shop.startDesk("desk-waiting");
		await().untilAsserted(() -> assertThat(this.shop.log("desk-waiting")).containsExactly("first", "second 10.50",
				"third for acme", "fourth"));
	}

	@Test
	void overdueMessagesAndTasksRun() {
		this.shop.awaitRuns("overdue message", "overdue task");
	}

	@Test
	void delayedMessagesAndTasksKeepTheirDueTimes() {
		assertThat(this.shop.messages(MessageStatus.DELAYED, "order-delayed"))
			.extracting(MessageInfo::key, MessageInfo::dueAt)
			.containsExactly(tuple("delayed", DISTANT), tuple("cancellable", DISTANT));
		assertThat(message(MessageStatus.DELAYED, CHARGES, "delayed-task").dueAt()).isEqualTo(DISTANT);
		MessageInfo retrying = message(MessageStatus.DELAYED, "processhub.task:invoice:", "retrying-task");
		assertThat(retrying.attempts()).isOne();
		assertThat(retrying.error()).contains("The partner is unavailable");

		assertThat(this.hub.cancelMessage("cancellable").join()).isTrue();
		redrive(message(MessageStatus.DELAYED, "order-delayed", "delayed"));
		redrive(message(MessageStatus.DELAYED, CHARGES, "delayed-task"));
		redrive(retrying);
		this.shop.awaitFinished("order-delayed", "delayed");
		this.shop.awaitRuns("delayed task", "failing invoice");
	}

	@Test
	void runsThatTheCrashHasLostAreCountedAndRepeated() {
		this.shop.awaitRuns("suspect message", "suspect task", "suspect after a failure", "running task");
		assertThat(this.shop.suspects()).hasSize(3)
			.allSatisfy((name, message) -> assertThat(message.starts()).isEqualTo(2));
		assertThat(this.shop.suspects().get("suspect after a failure").error()).contains("The partner is unavailable")
			.doesNotContain("Starts");
		assertThat(this.shop.suspects().get("suspect message").error()).isNull();
		this.shop.awaitFinished("desk-suspect", "suspect message");
		this.shop.awaitFinished("order-running", "start a task", "running task: reply running task");
	}

	@Test
	void keysOfHandledMessagesAndTasksStillDeduplicate() {
		ProcessHubOperations archive = this.shop.hub("archive");
		this.hub.send("order-keys", new Step("handled"), SendOptions.durable().key("handled")).join();
		archive.send("order-keys", new Step("archived"), SendOptions.durable().key("archived")).join();
		this.hub.submit(new Charge("handled task"), SendOptions.durable().key("handled-task")).join();
		// The key of one hub means nothing in the other
		this.hub.send("order-keys", new Step("new message"), SendOptions.durable().key("archived")).join();
		archive.send("order-keys", new Step("new archived message"), SendOptions.durable()).join();
		this.hub.submit(new Charge("new task")).join();
		this.shop.awaitRuns("new message", "new archived message", "new task");
		await().until(() -> this.shop.messages(MessageStatus.WAITING, CHARGES).isEmpty());
		assertThat(this.shop.runs()).doesNotContain("handled", "archived", "handled task");
	}

	@Test
	void repeatedCallsGetTheirStoredReplies() {
		ProcessReference desk = this.hub.reference("desk-replies");
		assertThat(desk.withIdempotencyKey("value").call(new Step("returned"), Receipt.class).join())
			.isEqualTo(new Receipt("returned", 1));
		desk.withIdempotencyKey("void").as(Till.class).pay("tip", new BigDecimal("0.10"));
		assertThat(assertFails(desk.withIdempotencyKey("exception").call(new Step("declined call")),
				ProcessCallException.class))
			.cause()
			.isInstanceOf(Declined.class)
			.hasMessage("No credit for declined call");
		assertFails(desk.withIdempotencyKey("value").call(new Step("other")), IdempotencyKeyMismatchException.class);
		assertThat(this.shop.log("desk-replies")).containsExactly("returned", "tip 0.10", "declined call");
	}

	@Test
	void callThatWasCheckpointedWithoutAReplyIsNotHandledAgain() {
		ProcessReference desk = this.hub.reference("desk-unfinished").withIdempotencyKey("unfinished");
		assertThat(assertFails(desk.call(new Step("checkpointed call")), MessageHandlerException.class))
			.hasMessageContaining("has committed changes");
		assertThat(this.shop.log("desk-unfinished")).containsExactly("checkpointed call");
	}

	@Test
	void pauseHoldsUntilItIsResumed() {
		assertThat(this.hub.tasks("mail").isPaused().join()).isTrue();
		assertThat(this.hub.tasks("charge").isPaused().join()).isFalse();
		this.hub.submit(new Mail("acme", "new mail")).join();
		this.hub.submit(new Charge("task that is not paused")).join();
		this.shop.awaitRuns("task that is not paused");
		assertThat(this.shop.runs()).noneMatch((name) -> name.endsWith(" mail"));
		this.hub.tasks("mail").resume().join();
		this.shop.awaitRuns("first mail", "second mail", "other mail", "new mail");
		assertThat(this.shop.runs()).containsSubsequence("first mail", "second mail", "new mail");
	}

	@Test
	void deadMessagesAndTasksAreListedAndCanBeRedriven() {
		MessageInfo message = message(MessageStatus.FAILED, "order-dead", "dead");
		MessageInfo task = message(MessageStatus.FAILED, CHARGES, "dead-task");
		assertThat(List.of(message, task)).extracting(MessageInfo::name, MessageInfo::attempts)
			.containsExactly(tuple("Shop.Step", 1), tuple("Shop.Charge", 1));
		assertThat(message.error()).startsWith(Declined.class.getName() + ": No credit for declined message");
		assertThat(message.sentAt()).isBetween("2027-01-10T00:00:00Z", "2027-01-11T00:00:00Z");
		redrive(message);
		redrive(task);
		this.shop.awaitFinished("order-dead", "declined message");
		this.shop.awaitRuns("declined task");
	}

	@Test
	void deadRequestsStayOpenAndAreAnsweredWhenRedriven() {
		assertThat(this.shop.status("order-requester").openRequests()).isEqualTo(2);
		List<MessageInfo> requests = this.shop.messages(MessageStatus.FAILED, "order-recipient");
		assertThat(requests).extracting(MessageInfo::name).containsExactly("Shop.Notice", "Shop.Notice");
		requests.forEach(this::redrive);
		this.shop.awaitFinished("order-requester", "send notices", "declined notice: reply",
				"declined named notice: reply");
	}

	@Test
	void bulkOperationsKeepTheirProgressAndDoNotResume() {
		assertThat(bulkOperation("completed"))
			.containsAllEntriesOf(Map.of("action", "repeat", "status", "completed", "total", 2, "changed", 2));
		assertThat(bulkOperation("stopped")).containsAllEntriesOf(Map.of("action", "drop", "status", "stopped", "total",
				20, "changed", 20 - this.shop.messages(MessageStatus.FAILED, "account-halted").size()));
		Map<String, Object> interrupted = bulkOperation("interrupted");
		assertThat(interrupted).containsAllEntriesOf(Map.of("action", "drop", "status", "interrupted", "total", 40));
		// The crash may have come between the commit of a deletion and that of the
		// progress
		int dropped = 40 - this.shop.messages(MessageStatus.FAILED, "account-interrupted").size();
		assertThat(interrupted.get("changed")).isIn(dropped, dropped - 1);
	}

	@Test
	void savedSelectionDropsOnlyTheDeadLettersThatWereCounted() {
		// An older message has failed since the three dead letters were counted
		assertThat(this.shop.post("drop-dead-letters",
				Map.of("process", "account-selected", "confirm", note("selection"))))
			.containsEntry("total", 3);
		await().untilAsserted(
				() -> assertThat(this.shop.messages(MessageStatus.FAILED, "account-selected")).singleElement()
					.extracting(MessageInfo::error)
					.asString()
					.contains("declined later"));
	}

	@Test
	void journalIsReadAndContinued() {
		this.hub.call("order-journal", new Step("continue")).join();
		List<JournalEntry> entries = journal("order-journal");
		assertThat(entries).extracting((entry) -> entry.kind() + " " + entry.name() + " " + entry.content())
			.containsExactly("CALL Shop.Step {\"name\":\"remind\"}", "REMINDER nudge {\"name\":\"reminded\"}",
					"MESSAGE Shop.Step {\"name\":\"sent\"}", "CALL Shop.Step {\"name\":\"charge\"}",
					"REQUEST Shop.Charge {\"name\":\"paid\"}", "ATTEMPT Shop.Charge null",
					"REPLY Shop.Charge {\"name\":\"paid\",\"number\":0}", "CALL Shop.Step {\"name\":\"reserve\"}",
					"REQUEST Shop.Step {\"name\":\"reserved\"}", "CALL Shop.Step {\"name\":\"withdraw\"}",
					"CANCELLATION reservation null", "FAILURE Shop.Step null",
					"CALL Shop.Step {\"name\":\"declined entry\"}", "CALL Shop.Step {\"name\":\"finish\"}",
					"COMPLETION Shop.Receipt {\"name\":\"finished\",\"number\":1}",
					"CALL Shop.Step {\"name\":\"continue\"}");
		assertThat(entries)
			.extracting(JournalEntry::node, JournalEntry::outcome, JournalEntry::recipient, JournalEntry::requestName,
					JournalEntry::errorType)
			.contains(tuple("first-node", JournalEntry.Outcome.SUCCEEDED, "desk-nowhere", "reservation", "cancelled"),
					tuple("first-node", JournalEntry.Outcome.ROLLED_BACK, null, null, Declined.class.getName()));
	}

	@Test
	void journalsKeepStopsAndTheActionsOfOperators() {
		assertThat(journal("order-reused")).extracting(JournalEntry::kind)
			.containsExactly(JournalEntry.Kind.CALL, JournalEntry.Kind.STOP, JournalEntry.Kind.CALL);
		assertThat(journal("order-repeated")).filteredOn((entry) -> entry.kind() == JournalEntry.Kind.OPERATOR)
			.extracting(JournalEntry::sender)
			.containsExactly("anna (endpoint)", "anna (endpoint)");
	}

	private CompletableFuture<Receipt> result(String id) {
		return this.hub.reference(id).result(Receipt.class, Duration.ZERO);
	}

	private MessageInfo message(MessageStatus status, String id, String key) {
		return this.shop.messages(status, id)
			.stream()
			.filter((message) -> key.equals(message.key()))
			.findFirst()
			.orElseThrow(() -> new AssertionError("No %s message has the key '%s'".formatted(status, key)));
	}

	private void redrive(MessageInfo message) {
		assertThat(this.hub.repeatMessage(message.id()).join()).isTrue();
	}

	private List<JournalEntry> journal(String id) {
		return readAll((cursor) -> this.hub.journal(JournalQuery.of(id).oldestFirst().after(cursor)).join());
	}

	private Map<String, Object> bulkOperation(String name) {
		return this.shop.get("bulk-operation?id=" + note(name));
	}

	/**
	 * Return a value that differs between the databases. The writer has logged such
	 * values as steps of the form {@code name=value}.
	 */
	private String note(String name) {
		return this.shop.log("order-notes")
			.stream()
			.filter((entry) -> entry.startsWith(name + "="))
			.map((entry) -> entry.substring(name.length() + 1))
			.findFirst()
			.orElseThrow();
	}

	private static <T extends Throwable> T assertFails(CompletableFuture<?> future, Class<T> type) {
		return type
			.cast(Objects.requireNonNull(assertThatExceptionOfType(CompletionException.class).isThrownBy(future::join)
				.withCauseInstanceOf(type)
				.actual()
				.getCause()));
	}

}
