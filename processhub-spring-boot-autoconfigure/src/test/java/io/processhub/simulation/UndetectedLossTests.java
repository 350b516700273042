/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.simulation;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import io.processhub.ProcessSpec;
import io.processhub.StartOptions;
import io.processhub.StopOptions;
import io.processhub.annotation.Durability;
import io.processhub.directory.ProcessRecord;
import io.processhub.directory.Slot;
import io.processhub.directory.SlotCommand;
import io.processhub.directory.SlotOperation;
import io.processhub.directory.Slots;
import io.processhub.strategy.partition.MajorityQuorum;
import io.processhub.supervisor.handler.MessageHandlers;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests a slot of the directory that has lost changes, and has continued before any node
 * reported the loss.
 */
@Tag("integration")
@Tag("simulation")
class UndetectedLossTests {

	private static final String ID = "room-1";

	private static final long CRASH = 99;

	private static final int SLOT = Slots.of(ID);

	private final Plan plan = new Plan();

	private SimulatedCluster cluster;

	private ProcessRecord record;

	@BeforeEach
	void startProcess() {
		this.cluster = new SimulatedCluster(new SimulatedWorld(1), this.plan);
		for (String name : List.of("n1", "n2", "n3", "n4", "n5")) {
			this.cluster.join(name);
			run(3);
		}
		this.cluster.crash(this.cluster.members().get(3));
		run(10);
		start();
		call(1);
		this.record = this.cluster.directory().get(ID);
	}

	@ParameterizedTest(name = "first call after {0} seconds")
	@ValueSource(ints = { 0, 15 })
	void runningProcessKeepsItsStateIfItsRecordIsLost(int idleSeconds) {
		loseRecord();
		run(idleSeconds);
		call(2);
		run(15);
		assertThat(call(3).getNow(null)).hasFieldOrPropertyWithValue("messages", List.of(1L, 2L, 3L));
	}

	@Test
	void restartingProcessKeepsItsStateIfItsRecordIsLost() {
		host().hub().send(ID, CRASH);
		this.cluster.world().runUntil(() -> this.cluster.ledger().running().isEmpty(), Duration.ofSeconds(1));
		assertThat(this.cluster.ledger().running()).isEmpty();
		// Keep the new instance from starting until the nodes have compared their digests
		this.plan.workerDelay = Duration.ofSeconds(8);
		loseRecord();
		run(7);
		this.plan.workerDelay = null;
		run(15);
		assertThat(call(2).getNow(null)).hasFieldOrPropertyWithValue("messages", List.of(1L, 2L));
	}

	@Test
	void migratingProcessKeepsItsStateIfItsRecordIsLost() {
		// Lose the record after the move has read it, and before the move changes it
		this.plan.workerDelay = Duration.ofMillis(200);
		host().hub().move(ID, bystander().name());
		this.cluster.world().run(Duration.ofMillis(100));
		loseRecord();
		run(15);
		assertThat(call(2).getNow(null)).hasFieldOrPropertyWithValue("messages", List.of(1L, 2L));
	}

	@Test
	void targetOfAMoveKeepsTheStateIfTheRecordIsLostWhileItStarts() {
		this.plan.durability = Durability.PERIODIC;
		startProcess();
		host().hub().move(ID, bystander().name());
		this.cluster.world()
			.runUntil(() -> this.cluster.directory().get(ID).epoch() > this.record.epoch(), Duration.ofSeconds(1));
		SimulatedMember source = host();
		this.record = this.cluster.directory().get(ID);
		assertThat(host()).isNotSameAs(source);
		this.plan.workerDelay = Duration.ofMillis(500);
		this.cluster.world().run(Duration.ofMillis(100));
		loseRecord();
		// The second move makes the source read the directory before the target does
		source.hub().move(ID, host().name());
		this.plan.workerDelay = null;
		run(15);
		assertThat(call(2)).isCompletedWithValue(2L);
	}

	@ParameterizedTest
	@EnumSource(names = { "CLUSTER", "STORE" })
	void processThatSupportsPassivationKeepsItsStateIfItsRecordIsLost(Durability durability) {
		startProcessThatSupportsPassivation(durability);
		loseRecord();
		for (long message = 2; message < 10; message++) {
			call(message);
			run(1);
		}
		assertThat(call(10).getNow(null)).hasFieldOrPropertyWithValue("messages",
				LongStream.rangeClosed(1, 10).boxed().toList());
	}

	@ParameterizedTest
	@EnumSource(names = { "CLUSTER", "STORE" })
	void passivatedProcessIsNotRestored(Durability durability) {
		startProcessThatSupportsPassivation(durability);
		this.cluster.world().runUntil(() -> this.cluster.directory().isEmpty(), Duration.ofSeconds(10));
		this.cluster.world().runUntil(() -> !this.cluster.directory().isEmpty(), Duration.ofSeconds(15));
		assertThat(this.cluster.directory()).isEmpty();
	}

	@ParameterizedTest(name = "{0}, node of the process crashes: {1}")
	@CsvSource({ "PERIODIC,false", "PERIODIC,true", "CLUSTER,false", "CLUSTER,true", "STORE,false", "STORE,true" })
	void stoppedProcessStaysStoppedIfItsRemovalIsLost(Durability durability, boolean crash) {
		this.plan.durability = durability;
		startProcess();
		stop();
		loseRemoval();
		if (crash) {
			this.cluster.crash(host());
		}
		this.cluster.world().runUntil(() -> !this.cluster.ledger().running().isEmpty(), Duration.ofSeconds(15));
		assertThat(this.cluster.ledger().running()).isEmpty();
		assertThat(this.cluster.directory()).isEmpty();
		assertThat(this.cluster.members()).allSatisfy((member) -> assertThat(member.hub().processes()).isEmpty());
	}

	@ParameterizedTest
	@EnumSource(names = { "CLUSTER", "STORE" })
	void durableProcessStaysStoppedIfItsRemovalIsLostAfterThePurgeInterval(Durability durability) {
		this.plan.durability = durability;
		startProcess();
		stop();
		// The registries keep a tombstone for at most two purge intervals
		run(40);
		loseRemoval();
		this.cluster.world().runUntil(() -> !this.cluster.ledger().running().isEmpty(), Duration.ofSeconds(30));
		assertThat(this.cluster.ledger().running()).isEmpty();
		assertThat(this.cluster.directory()).isEmpty();
	}

	@Test
	void runningProcessIsNotRestoredIfOnlyTheDirectoryKnowsOfItsStop() {
		execute(new SlotOperation.Remove(ID, 0));
		run(15);
		assertThat(this.cluster.directory()).isEmpty();
		assertThat(this.cluster.members()).allSatisfy((member) -> assertThat(member.hub().processes()).isEmpty());
	}

	@Test
	void recordWithoutATombstoneIsNotRestoredLongAfterANodeWasLost() {
		run(30);
		execute(new SlotOperation.Abandon(ID, this.record.epoch()));
		run(15);
		assertThat(this.cluster.directory()).isEmpty();
	}

	@Test
	void restoredProcessIsStoppedIfItsTombstoneWasEvictedAndTheStopArrivesLate() {
		restoreDuringStop();
		run(5);
		assertThat(this.cluster.directory()).isEmpty();
		assertThat(this.cluster.members()).allSatisfy((member) -> assertThat(member.hub().processes()).isEmpty());
	}

	@Test
	void clusterProcessHasItsStateAtTheNextStartIfItsRecordAndItsNodeAreLost() {
		loseRecord();
		this.cluster.crash(host());
		// Give the nodes time to delete the registers that they consider unused
		run(300);
		assertThat(this.cluster.directory()).isEmpty();
		start();
		assertThat(call(2).getNow(null)).hasFieldOrPropertyWithValue("messages", List.of(1L, 2L));
	}

	@Test
	void storedProcessFailsOverIfItsRecordAndItsNodeAreLost() {
		this.plan.durability = Durability.STORE;
		startProcess();
		loseRecord();
		this.cluster.crash(host());
		run(60);
		assertThat(this.cluster.ledger().running()).containsOnlyKeys(ID);
		assertThat(call(2).getNow(null)).hasFieldOrPropertyWithValue("messages", List.of(1L, 2L));
	}

	@Test
	void laterProcessWithTheSameIdSurvivesTheLateStopOfARestoredProcess() {
		restoreDuringStop();
		// Replace the process before its node learns of the stop
		execute(new SlotOperation.Remove(ID, 0), new SlotOperation.Claim(this.record.spec(), this.record.node(), 1));
		run(15);
		call(3);
		run(15);
		assertThat(call(4).getNow(null)).hasFieldOrPropertyWithValue("messages", List.of(3L, 4L));
	}

	@Test
	void stopLeavesATombstoneIfTheRecordIsLost() {
		loseRecord();
		stop();
		SlotCommand query = new SlotCommand.ReadRemoved(ID, List.of(this.record.incarnation()));
		assertThat(copies()).isNotEmpty().allMatch((slot) -> slot.execute(query).outcomes().get(0).done());
	}

	@ParameterizedTest(name = "first call after {0} seconds")
	@ValueSource(ints = { 0, 7 })
	void processIsFoundIfItsRevisionIsBelowALostRemoval(int idleSeconds) {
		stop();
		loseSlot();
		execute(new SlotOperation.Claim(this.record.spec(), this.record.node(), 1));
		run(idleSeconds);
		assertThat(call(2).getNow(null)).hasFieldOrPropertyWithValue("messages", List.of(2L));
	}

	private void startProcessThatSupportsPassivation(Durability durability) {
		this.plan.durability = durability;
		this.plan.passivation = true;
		startProcess();
	}

	private void restoreDuringStop() {
		// A paused owner or backup would delay the restoration until after the stop
		SimulatedMember stopping = bystander();
		stopping.hub().stop(List.of(ID), StopOptions.defaults());
		this.cluster.world().runUntil(() -> this.cluster.directory().isEmpty(), Duration.ofSeconds(1));
		assertThat(this.cluster.directory()).isEmpty();
		this.cluster.pause(stopping, Duration.ofMillis(2500));
		execute(IntStream.rangeClosed(1, 512)
			.mapToObj((incarnation) -> new SlotOperation.MarkRemoved(ID, incarnation))
			.toArray(SlotOperation[]::new));
		host().hub().call(ID, 2L, Object.class);
		this.cluster.world().run(Duration.ofMillis(2400));
		assertThat(this.cluster.directory()).containsKey(ID);
	}

	private SimulatedMember host() {
		return this.cluster.members()
			.stream()
			.filter((member) -> member.hub().localNode().id().equals(this.record.node()))
			.findFirst()
			.orElseThrow();
	}

	/**
	 * Return a member that has neither the process nor a copy of its slot.
	 */
	private SimulatedMember bystander() {
		return this.cluster.members()
			.stream()
			.filter((member) -> member != host() && member != member.side().owner(SLOT)
					&& member != member.side().backup(SLOT))
			.findFirst()
			.orElseThrow();
	}

	private void loseRecord() {
		loseSlot();
		// Reach the lost revision again, as the starts of other processes would
		execute(new SlotOperation.Restore(this.record), new SlotOperation.Abandon(ID, this.record.epoch()));
	}

	private void loseRemoval() {
		loseSlot();
		// Reach the revision of the removal again, as changes of other processes would
		String other = IntStream.range(0, 100_000)
			.mapToObj((number) -> "other" + number)
			.filter((id) -> Slots.of(id) == SLOT)
			.findFirst()
			.orElseThrow();
		execute(new SlotOperation.Restore(this.record),
				new SlotOperation.Claim(this.record.spec().withId(other), this.record.node(), 1),
				new SlotOperation.Remove(other, 0));
	}

	private void loseSlot() {
		this.cluster.members().forEach((member) -> member.copies().replace(SLOT, new Slot()));
	}

	private void execute(SlotOperation... operations) {
		copies().forEach((slot) -> slot.execute(new SlotCommand.Change(0, List.of(operations))));
	}

	private List<Slot> copies() {
		return this.cluster.members()
			.stream()
			.filter((member) -> member.copies().containsKey(SLOT))
			.map((member) -> member.copies().get(SLOT))
			.toList();
	}

	private void start() {
		this.cluster.members()
			.get(0)
			.hub()
			.start(List.of(ProcessSpec.of(ID, SimulationPlan.TYPE)), StartOptions.defaults());
		run(1);
	}

	private void stop() {
		this.cluster.members().get(0).hub().stop(List.of(ID), StopOptions.defaults());
		run(1);
	}

	private CompletableFuture<Object> call(long message) {
		CompletableFuture<Object> reply = this.cluster.members().get(0).hub().call(ID, message, Object.class);
		this.cluster.world().runUntil(reply::isDone, Duration.ofSeconds(2));
		return reply;
	}

	private void run(int seconds) {
		this.cluster.world().run(Duration.ofSeconds(seconds));
	}

	private static final class Plan extends QuorumPlan {

		private Durability durability = Durability.CLUSTER;

		private boolean passivation;

		private @Nullable Duration workerDelay;

		Plan() {
			super(Durability.CLUSTER, 3, new MajorityQuorum(3, true));
		}

		@Override
		Durability durability() {
			return this.durability;
		}

		@Override
		boolean hasRooms() {
			return this.passivation;
		}

		@Override
		long workerDelayNanos(RandomStream random) {
			return (this.workerDelay != null) ? this.workerDelay.toNanos() : super.workerDelayNanos(random);
		}

		@Override
		MessageHandlers handlers(SimulatedMember member) {
			return MessageHandlers.forAll((instance, message, context) -> {
				if (message.equals(CRASH)) {
					throw new IllegalStateException("On purpose");
				}
				return ((SimulatedTwin) instance).handle((Long) message);
			});
		}

	}

}
