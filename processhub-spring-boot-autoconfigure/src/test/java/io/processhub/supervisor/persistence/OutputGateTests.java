/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor.persistence;

import java.util.Map;
import java.util.Set;

import org.junit.jupiter.api.Test;

import io.processhub.memory.MemoryBudget;
import io.processhub.propagation.Propagation;
import io.processhub.state.Reminder;
import io.processhub.state.Reminders;
import io.processhub.state.Snapshot;
import io.processhub.supervisor.TestCodec;
import io.processhub.test.ManualTime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

/**
 * Tests for {@link OutputGate}.
 */
class OutputGateTests {

	@Test
	void reminderThatCrashedTheProcessDuringASaveIsGone() {
		Reminder reminder = new Reminder(5, 0, null, null, -1, null, new byte[] { 1 }, -1, 5, 0, Map.of());
		Reminders reminders = Reminders.NONE.with("crash", reminder).with("other", reminder);
		CellHandle cell = mock(CellHandle.class);
		given(cell.persistenceContext()).willReturn(new PersistenceContext("hub", new TestCodec(), new ManualTime(),
				Runnable::run, Set.of(), MemoryBudget.ofHeap(), Propagation.NONE));
		OutputGate gate = new OutputGate(cell);
		gate.begin(Snapshot.of(null, reminders), true);
		gate.requestWrite();
		assertThat(gate.beginFlush(null, reminders)).isTrue();
		gate.replaceReminder("crash", null);
		gate.acknowledge(null);
		assertThat(gate.restart().reminders().byName()).containsOnlyKeys("other");
	}

}
