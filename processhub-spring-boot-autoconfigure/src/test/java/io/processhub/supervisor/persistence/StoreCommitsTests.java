/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor.persistence;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

import org.junit.jupiter.api.Test;

import io.processhub.annotation.Durability;
import io.processhub.state.PendingMessage;
import io.processhub.state.Snapshot;
import io.processhub.store.HandledMessage;
import io.processhub.store.NewMessage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/**
 * Tests for the durable messages that {@link StoreCommits} commits with the state.
 */
class StoreCommitsTests {

	private final TestCell cell = new TestCell(Durability.STORE);

	@Test
	void messagesAreCommittedOnceAndInOrderAlthoughTheStateIsUnchanged() {
		PendingMessage first = this.cell.send(null);
		PendingMessage second = this.cell.send(null);
		this.cell.flush();
		PendingMessage third = this.cell.send(null);
		assertThat(first.committed()).isNotDone();
		this.cell.writer.acknowledge();
		assertThat(first.committed()).isCompletedWithValue(true);
		assertThat(third.committed()).isNotDone();
		this.cell.settle();
		assertThat(this.cell.writer.written).extracting(Snapshot::messages)
			.containsExactly(List.of(first, second), List.of(third));
	}

	@Test
	void changeOfACrashedInstanceIsCommittedOnceByItsSuccessor() {
		PendingMessage message = new PendingMessage(new HandledMessage(7, null));
		this.cell.commits().includeAfterRestart(message);
		for (int i = 0; i < 2; i++) {
			this.cell.crash();
			this.cell.restart();
			this.cell.settle();
		}
		assertThat(this.cell.writer.written).extracting(Snapshot::messages).containsExactly(List.of(message));
	}

	@Test
	void excludedMessageIsNotCommitted() {
		PendingMessage message = this.cell.send(null);
		this.cell.commits().exclude(message);
		this.cell.settle();
		assertThat(message.committed()).isCompletedWithValue(false);
		assertThat(this.cell.writer.written).isEmpty();
	}

	@Test
	void cancellationAffectsOnlyTheDelayedMessageWithItsKeyAndItsDuplicates() {
		PendingMessage delayed = this.cell.send("key");
		PendingMessage other = this.cell.send("other");
		PendingMessage duplicate = this.cell.commits()
			.include(new NewMessage("other", "key", "name", new byte[0], Instant.EPOCH, null));
		assertThat(this.cell.commits().cancel("key", Optional::empty, Optional::empty)).isTrue();
		assertThat(List.of(delayed, other, duplicate)).filteredOn(PendingMessage::isCancelled)
			.containsExactly(delayed, duplicate);
		assertThat(this.cell.commits().cancel("key", Optional::empty, Optional::empty)).isFalse();
	}

	@Test
	void messageWithoutADelayIsNotCancelled() {
		PendingMessage immediate = this.cell.commits()
			.include(new NewMessage("other", "key", "name", new byte[0], Instant.EPOCH, null));
		assertThat(this.cell.commits().cancel("key", Optional::empty, Optional::empty)).isFalse();
		assertThat(immediate.isCancelled()).isFalse();
	}

	@Test
	void optionalChangeIsDroppedIfNothingElseNeedsAWrite() {
		PendingMessage optional = this.cell.commits().include(PendingMessage.optional(new HandledMessage(7, null)));
		this.cell.settle();
		assertThat(this.cell.writer.written).isEmpty();
		assertThat(optional.committed()).isCompletedWithValue(false);
	}

	@Test
	void storedMessageIsCancelledOnceWithTheNextCommit() {
		assertThat(this.cell.commits().cancel("key", () -> Optional.of(7L), Optional::empty)).isTrue();
		assertThat(this.cell.commits().cancel("key", () -> Optional.of(7L), Optional::empty)).isFalse();
		this.cell.settle();
		assertThat(this.cell.writer.written.get(0).messages()).extracting(PendingMessage::change)
			.containsExactly(HandledMessage.ofKey(7, "key"));
	}

	@Test
	void messageWhoseWriteDoesNotCompleteIsNotReportedAsCancelled() {
		this.cell.send("key");
		this.cell.flush();
		this.cell.ending = true;
		assertThatIllegalStateException()
			.isThrownBy(() -> this.cell.commits().cancel("key", Optional::empty, Optional::empty))
			.withMessageContaining("has not completed");
	}

}
