/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor.persistence;

import java.util.concurrent.CompletableFuture;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

import io.processhub.annotation.Durability;
import io.processhub.state.JsonStateSerializer;
import io.processhub.state.PersistenceSettings;
import io.processhub.state.Reminders;
import io.processhub.state.Snapshot;
import io.processhub.store.jackson.JacksonStoreCodec;
import io.processhub.testing.DurabilitySource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/**
 * Tests for the differences between the durability modes of {@link StatePersistence}.
 */
class StatePersistenceTests {

	private static final Reminders REMINDERS = Reminders.NONE.with("r", TestCell.reminder(1));

	@ParameterizedTest
	@CsvSource({ "NONE, false", "PERIODIC, false", "CLUSTER, true", "STORE, true" })
	void outputWaitsOnlyInWriteThroughModes(Durability durability, boolean waits) {
		TestCell cell = new TestCell(durability);
		assertThat(cell.persistence.gatesOutput()).isEqualTo(waits);
		assertThat(cell.persistence.beforeMessage()).isEqualTo(waits);
		assertThat(cell.change(TestOutput.call(1), "a").isWaiting()).isEqualTo(waits);
		assertThat(cell.result).isEqualTo(TransactionResult.NONE);
		assertThat(cell.persistence.afterDuplicate(TestOutput.call(1))).isEqualTo(waits);
		assertThat(cell.persistence.isFlushing()).isEqualTo(waits);
		assertThat(cell.persistence.hasUnflushedChanges()).isEqualTo(waits);
	}

	@ParameterizedTest
	@CsvSource({ "NONE, true, true", "PERIODIC, true, true", "CLUSTER, true, false", "STORE, false, false" })
	void displacedStateIsRetainedUnlessThePersistedOneTakesPrecedence(Durability durability, boolean running,
			boolean crashed) {
		TestCell cell = new TestCell(durability);
		assertThat(cell.persistence.retainsStateWhenDisplaced(false)).isEqualTo(running);
		cell.crash();
		assertThat(cell.persistence.retainsStateWhenDisplaced(true)).isEqualTo(crashed);
		assertThat(cell.persistence.isDiscardingChanges()).isNotEqualTo(crashed);
	}

	@ParameterizedTest
	@DurabilitySource
	void onlyAStoredProcessIsPassivatedWithReminders(Durability durability) {
		TestCell cell = new TestCell(durability);
		assertThat(cell.persistence.canPassivate()).isTrue();
		cell.start(Snapshot.of(null, REMINDERS));
		assertThat(cell.persistence.canPassivate()).isEqualTo(durability == Durability.STORE);
	}

	@ParameterizedTest
	@CsvSource({ "NONE, true", "PERIODIC, true", "CLUSTER, false", "STORE, false" })
	void processThatMovesAfterACrashKeepsUnsavedRemindersOnlyIfItKeepsUnsavedState(Durability durability,
			boolean kept) {
		TestCell cell = new TestCell(durability);
		cell.reminders = REMINDERS;
		Snapshot pending = Snapshot.of(TestInstance.encode("a"), Reminders.NONE);
		assertThat(cell.persistence.stateForHandover(pending))
			.isEqualTo(kept ? pending.withReminders(REMINDERS) : pending);
	}

	@ParameterizedTest
	@EnumSource(names = { "PERIODIC", "CLUSTER", "STORE" })
	void checkpointCompletesWithTheOutcomeOfItsWrite(Durability durability) {
		TestCell cell = new TestCell(durability);
		CompletableFuture<Void> accepted = cell.checkpoint("a");
		CompletableFuture<Void> refused = cell.checkpoint("b");
		assertThat(accepted).isNotDone();
		cell.writer.acknowledge();
		cell.writer.refuse();
		assertThat(accepted).isCompleted();
		assertThat(refused).isCompletedExceptionally();
		assertThat(cell.persistence.saved().saves()).isOne();
	}

	@ParameterizedTest
	@EnumSource(names = { "PERIODIC", "CLUSTER", "STORE" })
	void checkpointOfAnUnreadableStateIsNotWritten(Durability durability) {
		TestCell cell = new TestCell(durability);
		assertThatIllegalStateException().isThrownBy(() -> cell.checkpoint(TestInstance.UNREADABLE));
		assertThat(cell.writer.written).isEmpty();
	}

	@ParameterizedTest
	@CsvSource({ "NONE, ''", "PERIODIC, initial" })
	void remindersAreWrittenAgainIfTheirSnapshotIsLost(Durability durability, String state) {
		TestCell cell = new TestCell(durability);
		cell.start(Snapshot.of(null, REMINDERS));
		cell.instance.value = "initial";
		cell.persistence.saveReminders(cell.instance);
		assertThat(cell.persistence.hasUnsavedReminders()).isFalse();
		cell.persistence.onSnapshotLost(true);
		assertThat(cell.persistence.hasUnsavedReminders()).isTrue();
		cell.persistence.saveReminders(cell.instance);
		assertThat(cell.persistence.hasUnsavedReminders()).isFalse();
		assertThat(cell.writer.states()).containsExactly(state, state);
		assertThat(cell.writer.assignments).containsExactly(TestCell.CURRENT, TestCell.CURRENT);
	}

	@ParameterizedTest
	@EnumSource(names = { "PERIODIC", "CLUSTER", "STORE" })
	void instanceIsToldOfACheckpointOnceItsWriteHasBegun(Durability durability) {
		TestCell cell = new TestCell(durability);
		assertThat(cell.checkpoint("a")).isNotDone();
		assertThat(cell.instance.callbacks).endsWith("after a");
	}

	@ParameterizedTest
	@CsvSource({ "NONE, ''", "PERIODIC, a" })
	void suspendedProcessHandsOverChangedRemindersUntilAllTheirWritesAreAcknowledged(Durability durability,
			String state) {
		TestCell cell = new TestCell(durability);
		Snapshot captured = Snapshot.of(TestInstance.encode("a"), REMINDERS);
		Snapshot expected = Snapshot.of(state.isEmpty() ? null : TestInstance.encode(state), REMINDERS);
		assertThat(cell.persistence.reminderCheckpoint(captured, cell.instance)).isNull();
		cell.remind("r", TestCell.reminder(1));
		Snapshot unsaved = cell.persistence.reminderCheckpoint(captured, cell.instance);
		assertThat(unsaved).usingRecursiveComparison().isEqualTo(expected);
		cell.persistence.saveReminders(cell.instance);
		cell.persistence.saveReminders(cell.instance);
		cell.writer.acknowledge();
		assertThat(cell.persistence.isSavingReminders()).isTrue();
		assertThat(cell.persistence.reminderCheckpoint(captured, null)).usingRecursiveComparison().isEqualTo(expected);
		cell.writer.acknowledge();
		assertThat(cell.persistence.isSavingReminders()).isFalse();
		assertThat(cell.persistence.reminderCheckpoint(captured, cell.instance)).isNull();
	}

	@Test
	void changedRemindersDoNotOverwriteThePeriodicCheckpointIfNoStateWasCaptured() {
		TestCell cell = new TestCell(Durability.PERIODIC);
		cell.remind("r", TestCell.reminder(1));
		assertThat(cell.persistence.reminderCheckpoint(Snapshot.EMPTY, cell.instance)).isNull();
	}

	@ParameterizedTest
	@DurabilitySource
	void onlyAStoredProcessRefusesAHandedOverState(Durability durability) {
		JsonStateSerializer json = new JsonStateSerializer(new JacksonStoreCodec(), String.class, Object.class);
		assertThat(StatePersistence.acceptsHandover(new PersistenceSettings(durability, 1, json)))
			.isEqualTo(durability != Durability.STORE);
	}

	@ParameterizedTest
	@DurabilitySource
	void everyModeExceptNoneWritesTheState(Durability durability) {
		assertThat(new TestCell(durability).persistence.writesState()).isEqualTo(durability != Durability.NONE);
	}

	@Test
	void volatileProcessOverwritesAHandedOverStateWithItsReminders() {
		TestCell cell = new TestCell(Durability.NONE);
		cell.start(Snapshot.of(TestInstance.encode("stale"), REMINDERS));
		assertThat(cell.persistence.hasUnsavedReminders()).isTrue();
		cell.persistence.saveReminders(cell.instance);
		assertThat(cell.writer.written).containsExactly(Snapshot.of(null, REMINDERS));
	}

	@Test
	void unserializableStateDoesNotOverwriteThePeriodicCheckpoint() {
		TestCell cell = new TestCell(Durability.PERIODIC);
		cell.instance.value = TestInstance.UNSERIALIZABLE;
		cell.persistence.saveReminders(cell.instance);
		assertThat(cell.writer.written).isEmpty();
		assertThat(cell.context.changed()).containsExactly("p");
	}

	@Test
	void periodicCheckpointIsCurrentFromItsSnapshotUntilItIsLost() {
		TestCell cell = new TestCell(Durability.PERIODIC);
		cell.persistence.onStateChanged();
		cell.context.changed().clear();
		assertThat(cell.persistence.isCheckpointCurrent()).isFalse();
		cell.persistence.onCopying();
		assertThat(cell.persistence.isCheckpointCurrent()).isTrue();
		cell.persistence.onSnapshotLost(true);
		assertThat(cell.persistence.isCheckpointCurrent()).isFalse();
	}

	@ParameterizedTest
	@EnumSource(names = { "NONE", "CLUSTER", "STORE" })
	void processWithoutPeriodicCheckpointsNeverReliesOnOne(Durability durability) {
		StatePersistence persistence = new TestCell(durability).persistence;
		assertThat(persistence.canFallBackToCheckpoint()).isFalse();
		assertThat(persistence.isCheckpointCurrent()).isFalse();
	}

}
