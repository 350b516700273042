/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor.persistence;

import java.util.Optional;

import org.junit.jupiter.api.Test;

import io.processhub.annotation.Durability;
import io.processhub.state.PendingMessage;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link Savepoint}.
 */
class SavepointTests {

	private final TestCell cell = new TestCell(Durability.STORE);

	private final PendingMessage earlier = this.cell.send("earlier");

	private final Savepoint savepoint = Savepoint.of(this.cell.persistence, this.cell.instance.captureState());

	@Test
	void changedStateIsADifference() {
		assertThat(differs()).isFalse();
		this.cell.instance.value = "changed";
		assertThat(differs()).isTrue();
	}

	@Test
	void newReminderIsADifferenceUntilTheRollback() {
		this.cell.remind("new", TestCell.reminder(1));
		assertThatRollbackRemovesTheDifference();
		assertThat(this.cell.reminders.isEmpty()).isTrue();
	}

	@Test
	void laterMessageIsADifferenceUntilTheRollback() {
		PendingMessage later = this.cell.send(null);
		assertThatRollbackRemovesTheDifference();
		assertThat(later.committed()).isCompletedWithValue(false);
		assertThat(this.earlier.committed()).isNotDone();
	}

	@Test
	void cancellationIsADifferenceUntilTheRollback() {
		this.cell.commits().cancel("earlier", Optional::empty, Optional::empty);
		assertThatRollbackRemovesTheDifference();
		assertThat(this.earlier.isCancelled()).isFalse();
	}

	@Test
	void cancellationBeforeTheSavepointSurvivesTheRollback() {
		this.cell.commits().cancel("earlier", Optional::empty, Optional::empty);
		Savepoint.of(this.cell.persistence, null).restoreRemindersAndMessages();
		assertThat(this.earlier.isCancelled()).isTrue();
	}

	private void assertThatRollbackRemovesTheDifference() {
		assertThat(differs()).isTrue();
		this.savepoint.restoreRemindersAndMessages();
		assertThat(differs()).isFalse();
	}

	private boolean differs() {
		return this.savepoint.differsFrom(this.cell.instance.captureState());
	}

}
