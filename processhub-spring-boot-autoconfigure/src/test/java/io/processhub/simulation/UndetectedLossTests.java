/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.simulation;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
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

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests a slot of the directory that has lost changes, and has continued before any node
 * reported the loss.
 */
@Tag("integration")
@Tag("simulation")
class UndetectedLossTests {

	private static final String ID = "p";

	private static final int SLOT = Slots.of(ID);

	private final SimulatedCluster cluster = new SimulatedCluster(new SimulatedWorld(1),
			QuorumPlan.majority(Durability.CLUSTER, 3));

	private ProcessRecord record;

	@BeforeEach
	void startProcess() {
		for (String name : List.of("n1", "n2", "n3", "n4", "n5")) {
			this.cluster.join(name);
			run(3);
		}
		this.cluster.crash(this.cluster.members().get(3));
		run(10);
		this.cluster.members()
			.get(0)
			.hub()
			.start(List.of(ProcessSpec.of(ID, SimulationPlan.TYPE)), StartOptions.defaults());
		run(2);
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
		SimulatedMember host = this.cluster.members()
			.stream()
			.filter((member) -> member.hub().localNode().id().equals(this.record.node()))
			.findFirst()
			.orElseThrow();
		// A paused owner or backup would delay the restoration until after the stop
		SimulatedMember stopping = this.cluster.members()
			.stream()
			.filter((member) -> member != host && member != member.side().owner(SLOT)
					&& member != member.side().backup(SLOT))
			.findFirst()
			.orElseThrow();
		stopping.hub().stop(List.of(ID), StopOptions.defaults());
		this.cluster.world().runUntil(() -> this.cluster.directory().isEmpty(), Duration.ofSeconds(1));
		assertThat(this.cluster.directory()).isEmpty();
		this.cluster.pause(stopping, Duration.ofMillis(2500));
		execute(IntStream.rangeClosed(1, 512)
			.mapToObj((incarnation) -> new SlotOperation.MarkRemoved(ID, incarnation))
			.toArray(SlotOperation[]::new));
		host.hub().call(ID, 2L, Object.class);
		this.cluster.world().run(Duration.ofMillis(2400));
		assertThat(this.cluster.directory()).containsKey(ID);
		run(5);
		assertThat(this.cluster.directory()).isEmpty();
		assertThat(this.cluster.members()).allSatisfy((member) -> assertThat(member.hub().processes()).isEmpty());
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

	private void loseRecord() {
		loseSlot();
		// Reach the lost revision again, as the starts of other processes would
		execute(new SlotOperation.Restore(this.record), new SlotOperation.Abandon(ID, this.record.epoch()));
	}

	private void loseSlot() {
		this.cluster.members().forEach((member) -> member.copies().replace(SLOT, new Slot()));
	}

	private void execute(SlotOperation... operations) {
		copies().forEach((slot) -> slot.execute(new SlotCommand.Change(0, "", List.of(operations))));
	}

	private List<Slot> copies() {
		return this.cluster.members()
			.stream()
			.filter((member) -> member.copies().containsKey(SLOT))
			.map((member) -> member.copies().get(SLOT))
			.toList();
	}

	private void stop() {
		this.cluster.members().get(0).hub().stop(List.of(ID), StopOptions.defaults());
		run(1);
	}

	private CompletableFuture<Object> call(long message) {
		CompletableFuture<Object> reply = this.cluster.members().get(0).hub().call(ID, message, Object.class);
		run(2);
		return reply;
	}

	private void run(int seconds) {
		this.cluster.world().run(Duration.ofSeconds(seconds));
	}

}
