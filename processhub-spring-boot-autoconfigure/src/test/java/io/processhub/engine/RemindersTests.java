/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

import io.processhub.FailedReminder;
import io.processhub.MessageHandlerException;
import io.processhub.ProcessSpec;
import io.processhub.StoredPage;
import io.processhub.annotation.Durability;
import io.processhub.process.When;
import io.processhub.strategy.RedundancySignal;
import io.processhub.strategy.ReplicationModel;
import io.processhub.strategy.migration.HotSwap;
import io.processhub.strategy.redundancy.Replication;
import io.processhub.supervisor.definition.OnDemand;
import io.processhub.supervisor.definition.ProcessType;
import io.processhub.supervisor.handler.MessageHandler;
import io.processhub.supervisor.handler.MessageHandlers;
import io.processhub.testing.DurabilitySource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.tuple;

/**
 * Tests for reminders, which outlive the instance that has set them.
 */
@Tag("integration")
class RemindersTests {

	private static final Duration SOON = Duration.ofSeconds(20);

	private final TestCluster cluster = new TestCluster();

	@ParameterizedTest
	@DurabilitySource
	void reminderComesOnceWhenItIsDue(Durability durability) {
		this.cluster.durability = durability;
		Member member = this.cluster.join("m1");
		String id = this.cluster.startOn(member);
		remind(member, id, "once", SOON);
		this.cluster.advance(Duration.ofSeconds(19));
		assertThat(get(member, id)).isZero();
		this.cluster.advance(Duration.ofSeconds(2));
		assertThat(get(member, id)).isOne();
		this.cluster.advance(Duration.ofMinutes(5));
		assertThat(get(member, id)).isOne();
	}

	@ParameterizedTest
	@DurabilitySource
	void reminderOutlivesItsNode(Durability durability) {
		this.cluster.durability = durability;
		Member first = this.cluster.join("m1");
		Member second = this.cluster.join("m2");
		String id = this.cluster.startOn(second);
		remind(first, id, "once", SOON);
		remind(first, id, "gone", SOON);
		remind(first, id, "gone", false);
		this.cluster.kill(second);
		this.cluster.advance(Duration.ofSeconds(10));
		assertThat(get(first, id)).isZero();
		this.cluster.advance(Duration.ofSeconds(12));
		assertThat(get(first, id)).isOne();
	}

	@ParameterizedTest
	@DurabilitySource
	void reminderMovesAlong(Durability durability) {
		this.cluster.durability = durability;
		Member first = this.cluster.join("m1");
		Member second = this.cluster.join("m2");
		String id = this.cluster.startOn(second);
		remind(first, id, "often", When.every(SOON));
		this.cluster.leave(second);
		this.cluster.advance(Duration.ofSeconds(50));
		assertThat(get(first, id)).isEqualTo(2);
	}

	@ParameterizedTest
	@CsvSource({ "NONE, true", "NONE, false", "PERIODIC, true", "PERIODIC, false" })
	void reminderChangedWhileAHotSwapWithoutHandoverWaitsForTheHandlerStaysChanged(Durability durability, boolean set) {
		this.cluster.migration = hotSwapWithoutHandover();
		assertThatLastChangeOfReminderMoves(durability, set, false);
	}

	@ParameterizedTest
	@EnumSource(names = { "NONE", "PERIODIC" })
	void reminderWhoseWriteIsDelayedSurvivesAHotSwapWithoutHandover(Durability durability) {
		this.cluster.durability = durability;
		this.cluster.migration = hotSwapWithoutHandover();
		Member first = this.cluster.join("m1");
		Member second = this.cluster.join("m2");
		String id = this.cluster.startOn(second);
		this.cluster.heldUp = true;
		remind(first, id, "once", SOON);
		// Only the write of the reminder stays held up
		this.cluster.heldUp = false;
		CompletableFuture<Void> move = first.hub.move(id, first.hub.localNode());
		this.cluster.advance(Duration.ofSeconds(1));
		this.cluster.release();
		this.cluster.await(move);
		assertThat(this.cluster.directory().get(id).node()).isEqualTo(first.hub.localNode().id());
		this.cluster.advance(SOON.multipliedBy(2));
		assertThat(get(first, id)).isOne();
	}

	@ParameterizedTest
	@CsvSource({ "NONE, true", "NONE, false", "PERIODIC, true", "PERIODIC, false" })
	void reminderChangedWhileAColdMoveWithoutHandoverWaitsForTheHandlerStaysChanged(Durability durability,
			boolean set) {
		// The steps of an urgent hot swap
		this.cluster.migration = (move) -> move.stopHere()
			.thenCompose((stopped) -> move.transfer(false))
			.thenCompose((transferred) -> move.startThere())
			.thenCompose((started) -> move.forward());
		assertThatLastChangeOfReminderMoves(durability, set, false);
	}

	@ParameterizedTest
	@CsvSource({ "NONE, true", "NONE, false", "PERIODIC, true", "PERIODIC, false" })
	void reminderChangedByAHandlerThatThrowsDuringAHotSwapWithoutHandoverStaysChanged(Durability durability,
			boolean set) {
		this.cluster.migration = hotSwapWithoutHandover();
		assertThatLastChangeOfReminderMoves(durability, set, true);
	}

	@Test
	void processResumesIfAHotSwapWithoutHandoverWaitsTooLongForTheWriteOfAReminder() {
		this.cluster.migration = new HotSwap(false, Duration.ofSeconds(5), false, Duration.ofSeconds(1),
				Duration.ofSeconds(2));
		Member first = this.cluster.join("m1");
		Member second = this.cluster.join("m2");
		String id = this.cluster.startOn(second);
		this.cluster.heldUp = true;
		remind(first, id, "once", SOON);
		// Only the write of the reminder stays held up
		this.cluster.heldUp = false;
		CompletableFuture<Void> move = first.hub.move(id, first.hub.localNode());
		this.cluster.advance(Duration.ofSeconds(1));
		assertThat(move).isNotDone();
		assertThat(get(first, id)).isZero();
		assertThat(this.cluster.directory().get(id).node()).isEqualTo(second.hub.localNode().id());
	}

	@Test
	void stateThatIsNotDurableDoesNotComeBackWithReminders() {
		Member first = this.cluster.join("m1");
		Member second = this.cluster.join("m2");
		String id = this.cluster.startOn(second);
		remind(first, id, "later", Duration.ofMinutes(5));
		this.cluster.<Object>await(first.hub.call(id, "add"));
		this.cluster.await(first.hub.move(id, first.hub.localNode()));
		assertThat(get(second, id)).isOne();
		this.cluster.kill(first);
		this.cluster.advance(Duration.ofSeconds(10));
		assertThat(get(second, id)).isZero();
		this.cluster.advance(Duration.ofMinutes(5));
		assertThat(get(second, id)).as("the reminder has come").isOne();
	}

	@Test
	void occurrenceWithinItsToleranceFiresAlthoughEarlierOnesAreSkipped() {
		this.cluster.durability = Durability.STORE;
		Member first = this.cluster.join("m1");
		String id = this.cluster.startOn(first);
		remind(first, id, "hourly", When.every(Duration.ofHours(1)).skippedAfter(Duration.ofMinutes(10)));
		this.cluster.kill(first);
		this.cluster.slots.clear();
		this.cluster.advance(Duration.ofHours(3).plusMinutes(5));
		Member next = this.cluster.join("m1 again");
		this.cluster.advance(Duration.ofMinutes(1));
		assertThat(get(next, id)).isOne();
	}

	@Test
	void reminderOutlivesTheRestartOfAllNodes() {
		this.cluster.durability = Durability.STORE;
		Member first = this.cluster.join("m1");
		String id = this.cluster.startOn(first);
		remind(first, id, "often", When.every(SOON));
		remind(first, id, "skipped", When.in(SOON).skippedAfter(Duration.ofSeconds(5)));
		this.cluster.kill(first);
		this.cluster.slots.clear();
		this.cluster.advance(Duration.ofMinutes(3));
		Member next = this.cluster.join("m1 again");
		this.cluster.advance(Duration.ofSeconds(1));
		assertThat(get(next, id)).as("what was missed comes once").isOne();
		this.cluster.advance(SOON);
		assertThat(get(next, id)).isEqualTo(2);
	}

	@ParameterizedTest
	@DurabilitySource
	void reminderComesAgainUntilItsHandlerSucceeds(Durability durability) {
		this.cluster.durability = durability;
		Member member = this.cluster.join("m1");
		String id = this.cluster.startOn(member);
		remind(member, id, "need it", When.in(SOON));
		remind(member, id, "later", Duration.ofSeconds(40));
		this.cluster.otherAway = true;
		this.cluster.advance(Duration.ofSeconds(30));
		assertThat(member.hub.lookup(id).orElseThrow().instance().restarts()).isEqualTo(4);
		this.cluster.advance(Duration.ofSeconds(15));
		assertThat(get(member, id)).as("the other reminder comes in time").isOne();
		this.cluster.otherAway = false;
		this.cluster.advance(Duration.ofSeconds(30));
		assertThat(get(member, id)).isEqualTo(2);
		this.cluster.advance(Duration.ofMinutes(5));
		assertThat(get(member, id)).isEqualTo(2);
	}

	/**
	 * As code does that knows of timers only.
	 */
	@ParameterizedTest
	@DurabilitySource
	void reminderThatEachInstanceSetsStaysInTime(Durability durability) {
		this.cluster.durability = durability;
		Member member = this.cluster.join("m1");
		String id = this.cluster.idOn(member);
		this.cluster.await(member.hub.start(ProcessSpec.of(id, TestCluster.TYPE).withTag("often")));
		this.cluster.advance(Duration.ofSeconds(15));
		member.hub.send(id, "crash");
		this.cluster.advance(Duration.ofSeconds(6));
		assertThat(get(member, id)).isOne();
		this.cluster.advance(Duration.ofSeconds(10));
		assertThat(get(member, id)).isEqualTo(2);
		member.hub.send(id, "crash");
		this.cluster.advance(Duration.ofSeconds(10));
		assertThat(get(member, id)).isEqualTo(3);
	}

	@ParameterizedTest
	@DurabilitySource
	void reminderWithoutAHandlerIsKeptThroughAFailoverUntilItIsRepeatedOrDropped(Durability durability) {
		this.cluster.durability = durability;
		Member first = this.cluster.join("m1");
		String id = this.cluster.startOn(first);
		remind(first, id, "dropped", When.every(SOON));
		remind(first, id, "repeated", When.in(SOON).skippedAfter(Duration.ofSeconds(2)));
		remind(first, id, "healthy", Duration.ofDays(1));
		MessageHandlers none = (processId, message) -> {
			throw new MessageHandlerException("test", processId, "No handler");
		};
		this.cluster.typeChange = (
				type) -> new ProcessType(type.name(), type.restart(), null, null, type.factory(), none)
					.withPersistence(type.states());
		Member second = this.cluster.join("m2");
		this.cluster.await(first.hub.drain());
		this.cluster.advance(Duration.ofSeconds(30));
		assertThat(failed(first)).allMatch((reminder) -> reminder.error().endsWith("No handler"))
			.extracting(FailedReminder::name, (reminder) -> reminder.dueAt() != null)
			.containsExactlyInAnyOrder(tuple("dropped", true), tuple("repeated", false));
		assertThat(this.cluster.await(first.hub.dropReminder(id + "/dropped"))).isTrue();
		assertThat(this.cluster.await(first.hub.dropReminder(id + "/healthy"))).isFalse();
		this.cluster.kill(second);
		this.cluster.await(first.hub.undrain());
		this.cluster.advance(SOON);
		assertThat(get(first, id)).isZero();
		assertThat(this.cluster.await(first.hub.repeatReminder(id + "/repeated"))).isTrue();
		this.cluster.advance(SOON);
		assertThat(get(first, id)).isOne();
		assertThat(failed(first)).isEmpty();
	}

	@Test
	void reminderWhoseClassIsMissingIsListedAndFiresAfterARollback() {
		this.cluster.durability = Durability.STORE;
		Set<Class<?>> classes = new HashSet<>(Set.of(Duration.class));
		MessageHandlers handlers = new MessageHandlers() {

			@Override
			public MessageHandler find(String processId, Object received) {
				return new MessageHandler((instance, message, context) -> {
					if (message.equals("set")) {
						context.remind("due", SOON, SOON);
						return null;
					}
					return ((Counter) instance).handle(message);
				});
			}

			@Override
			public Class<?> messageClass(String name) {
				return classes.stream().findFirst().orElseThrow(() -> new IllegalArgumentException("No " + name));
			}

		};
		this.cluster.typeChange = (
				type) -> new ProcessType(type.name(), type.restart(), null, null, type.factory(), handlers)
					.withPersistence(type.states());
		Member member = this.cluster.join("m1");
		String id = this.cluster.startOn(member);
		this.cluster.await(member.hub.call(id, "set"));
		classes.clear();
		this.cluster.advance(Duration.ofSeconds(30));
		assertThat(failed(member)).singleElement()
			.matches((reminder) -> reminder.error().contains("No java.time.Duration"));
		classes.add(Duration.class);
		this.cluster.advance(SOON);
		assertThat(get(member, id)).isOne();
		assertThat(failed(member)).isEmpty();
	}

	@ParameterizedTest
	@EnumSource(names = { "NONE", "STORE" })
	void failedRemindersAreListedInPages(Durability durability) {
		this.cluster.durability = durability;
		this.cluster.onDemand = new OnDemand("p*", null);
		this.cluster.otherAway = true;
		Member member = this.cluster.join("m1");
		this.cluster.join("m2");
		Map<String, When> reminders = new TreeMap<>();
		IntStream.range(0, 10).forEach((i) -> reminders.put("needed " + i, When.in(Duration.ofMillis(100))));
		IntStream.range(0, 13).forEach((i) -> member.hub.send("p" + i, reminders));
		this.cluster.advance(Duration.ofMillis(900));
		StoredPage<FailedReminder> first = this.cluster.await(member.hub.failedReminders(null));
		StoredPage<FailedReminder> last = this.cluster.await(member.hub.failedReminders(first.next()));
		assertThat(first.items()).hasSize(100);
		assertThat(last.items()).hasSize(30).doesNotContainAnyElementsOf(first.items());
		assertThat(last.next()).isNull();
	}

	@Test
	void repeatingAReminderDoesNotCreateItsProcess() {
		this.cluster.onDemand = new OnDemand("p*", null);
		assertThat(this.cluster.await(this.cluster.join("m1").hub.repeatReminder("p1/gone"))).isFalse();
		assertThat(this.cluster.made).isZero();
	}

	@Test
	void cronExpressionFollowsTheTimeOfItsZone() {
		Member member = this.cluster.join("m1");
		String id = this.cluster.startOn(member);
		ZoneId zone = ZoneId.of("Asia/Tokyo");
		Instant now = this.cluster.scheduler.clock().instant();
		ZonedDateTime next = now.atZone(zone).plusHours(3).truncatedTo(ChronoUnit.MINUTES);
		remind(member, id, "daily", When.cron("0 %d %d * * *".formatted(next.getMinute(), next.getHour()), zone));
		Duration left = Duration.between(now, next);
		this.cluster.advance(left.minusMinutes(1));
		assertThat(get(member, id)).isZero();
		this.cluster.advance(Duration.ofMinutes(2));
		assertThat(get(member, id)).isOne();
	}

	@Test
	void processWithSeveralInstancesHasNone() {
		this.cluster.redundancy = new Replication(2, ReplicationModel.ACTIVE_PASSIVE, RedundancySignal.ALL);
		Member first = this.cluster.join("m1");
		this.cluster.join("m2");
		String id = this.cluster.startOn(first);
		assertThatExceptionOfType(CompletionException.class).isThrownBy(() -> remind(first, id, "once", SOON))
			.withMessageContaining("only processes with one instance have reminders");
	}

	private void assertThatLastChangeOfReminderMoves(Durability durability, boolean set, boolean crash) {
		this.cluster.durability = durability;
		CompletableFuture<Object> busy = new CompletableFuture<>();
		MessageHandlers handlers = MessageHandlers.forAll((instance, message, context) -> {
			Counter counter = (Counter) instance;
			return message.equals("change")
					? busy.thenApply(counter::handle).thenApply((count) -> counter.handle(crash ? "crash" : "get"))
					: counter.handle(message);
		});
		this.cluster.typeChange = (
				type) -> new ProcessType(type.name(), type.restart(), null, null, type.factory(), handlers)
					.withPersistence(type.states());
		Member first = this.cluster.join("m1");
		Member second = this.cluster.join("m2");
		String id = this.cluster.startOn(second);
		this.cluster.<Object>await(first.hub.call(id, "add"));
		remind(first, id, "once", set ? Duration.ofDays(1) : SOON);
		first.hub.send(id, "change");
		this.cluster.run();
		CompletableFuture<Void> move = first.hub.move(id, first.hub.localNode());
		this.cluster.advance(Duration.ofSeconds(1));
		assertThat(move).isNotDone();
		busy.complete(Map.of("once", set ? SOON : false));
		this.cluster.await(move);
		assertThat(this.cluster.directory().get(id).node()).isEqualTo(first.hub.localNode().id());
		long count = get(first, id);
		assertThat(count).as("only durable state is kept").isEqualTo((durability == Durability.PERIODIC) ? 1 : 0);
		this.cluster.advance(SOON.multipliedBy(2));
		assertThat(get(first, id) - count).isEqualTo(set ? 1 : 0);
	}

	private static HotSwap hotSwapWithoutHandover() {
		return new HotSwap(false, Duration.ofSeconds(5), false, Duration.ofSeconds(3), Duration.ofSeconds(10));
	}

	private void remind(Member caller, String id, String name, Object when) {
		this.cluster.<Object>await(caller.hub.call(id, Map.of(name, when)));
	}

	private List<FailedReminder> failed(Member member) {
		return this.cluster.await(member.hub.failedReminders(null)).items();
	}

	private long get(Member caller, String id) {
		return ((Number) this.cluster.<Object>await(caller.hub.call(id, "get"))).longValue();
	}

}
