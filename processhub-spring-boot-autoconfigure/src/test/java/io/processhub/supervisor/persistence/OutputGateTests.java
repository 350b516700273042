/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor.persistence;

import java.util.Map;

import org.junit.jupiter.api.Test;

import io.processhub.annotation.Durability;
import io.processhub.state.CallDeduplicationTable.RecordedReply;
import io.processhub.state.Reminder;
import io.processhub.state.Reminders;
import io.processhub.state.Snapshot;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link OutputGate}.
 */
class OutputGateTests {

	@Test
	void reminderThatCrashedTheProcessDuringASaveIsGone() {
		Reminder reminder = new Reminder(5, 0, null, null, -1, null, new byte[] { 1 }, -1, 5, 0, Map.of());
		Reminders reminders = Reminders.NONE.with("crash", reminder).with("other", reminder);
		OutputGate gate = new OutputGate(new TestCell(Durability.STORE));
		gate.begin(Snapshot.of(null, reminders), true);
		gate.requestWrite();
		assertThat(gate.beginFlush(null, reminders)).isTrue();
		gate.replaceReminder("crash", null);
		gate.acknowledge(null);
		assertThat(gate.restart().reminders().byName()).containsOnlyKeys("other");
	}

	@Test
	void writeOfARetryOmitsUnpersistedCallsAndIsNotRepeated() {
		OutputGate gate = gateWithUnsavedRetry();
		gate.recordCall(7, RecordedReply.notKept());
		Snapshot snapshot = gate.beginRetryWrite();
		assertThat(snapshot.reminders().byName()).containsOnlyKeys("retry");
		assertThat(snapshot.deduplicationTable().find(7, false)).isNull();
		assertThat(gate.isWriting()).isTrue();
		gate.endExplicitWrite();
		assertThat(gate.hasUnsavedRetry()).isFalse();
	}

	@Test
	void retryIsNotWrittenAfterACommitWithAnUnknownOutcome() {
		OutputGate gate = gateWithUnsavedRetry();
		gate.onUnknownOutcome();
		assertThat(gate.hasUnsavedRetry()).isFalse();
	}

	@Test
	void instanceThatStartsFromAnotherSnapshotHasNoUnsavedRetry() {
		OutputGate gate = gateWithUnsavedRetry();
		gate.begin(Snapshot.EMPTY, true);
		assertThat(gate.hasUnsavedRetry()).isFalse();
	}

	private static OutputGate gateWithUnsavedRetry() {
		OutputGate gate = new OutputGate(new TestCell(Durability.STORE));
		gate.begin(Snapshot.EMPTY, true);
		gate.persisted(gate.nextSequence(), null, Reminders.NONE);
		assertThat(gate.hasUnsavedRetry()).isFalse();
		gate.replaceReminder("retry", new Reminder(5, 0, null, null, -1, null, new byte[] { 1 }, -1, 5, 0, Map.of()));
		assertThat(gate.hasUnsavedRetry()).isTrue();
		return gate;
	}

}
