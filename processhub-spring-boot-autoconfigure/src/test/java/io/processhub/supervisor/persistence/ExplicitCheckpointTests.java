/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor.persistence;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;

import org.junit.jupiter.api.Test;

import io.processhub.annotation.Durability;
import io.processhub.state.CallDeduplicationTable.RecordedReply;
import io.processhub.state.PendingMessage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/**
 * Tests for {@link ExplicitCheckpoint}.
 */
class ExplicitCheckpointTests {

	private final TestCell cell = new TestCell(Durability.STORE);

	@Test
	void stateThatReturnsToThePersistedValueDuringACheckpointIsWrittenAgain() {
		TestOutput call = this.cell.handle(TestOutput.call(0), () -> {
			this.cell.checkpoint("busy");
			this.cell.instance.value = "initial";
		});
		assertThat(this.cell.writer.states()).containsExactly("busy", "initial");
		this.cell.writer.acknowledge();
		assertThat(call.isWaiting()).isTrue();
		this.cell.writer.acknowledge();
		assertThat(call.released).isTrue();
	}

	@Test
	void checkpointAsksTheInstanceForItsPendingChangesAndJournalEntries() {
		this.cell.checkpoint("a");
		assertThat(this.cell.instance.callbacks).containsExactly("before", "journal entries", "after a");
	}

	@Test
	void acknowledgedCheckpointIsNotWrittenAgain() {
		this.cell.handle(TestOutput.call(0), () -> {
			this.cell.checkpoint("a");
			this.cell.writer.acknowledge();
		});
		assertThat(this.cell.writer.states()).containsExactly("a");
	}

	@Test
	void replyIsRecordedInASecondWriteAfterACheckpoint() {
		this.cell.handle(TestOutput.call(1), () -> {
			this.cell.checkpoint("a");
			this.cell.writer.acknowledge();
		});
		assertThat(this.cell.writer.written.get(0).deduplicationTable().find(1, true))
			.isEqualTo(RecordedReply.notKept());
		assertThat(this.cell.writer.written.get(1).deduplicationTable().find(1, true).value()).isNotNull();
	}

	@Test
	void lateAcknowledgementOfAnOlderSnapshotDoesNotReplaceTheNewerOne() {
		this.cell.change(TestOutput.call(1), "older");
		this.cell.checkpoint("newer");
		this.cell.writer.inFlight.remove(1).complete(null);
		this.cell.crash();
		this.cell.restart();
		assertThat(this.cell.instance.value).isEqualTo("newer");
	}

	@Test
	void crashFailsOnlyTheCallsAfterTheLastCheckpoint() {
		this.cell.change(TestOutput.call(1), "a");
		TestOutput first = this.cell.change(TestOutput.call(2), "b");
		TestOutput second = this.cell.handle(TestOutput.call(3), () -> this.cell.checkpoint("c"));
		this.cell.checkpoint("d");
		TestOutput lost = this.cell.change(TestOutput.call(4), "e");
		this.cell.writer.inFlight.remove(2).complete(null);
		this.cell.crash();
		this.cell.restart();
		assertThat(List.of(first, second)).allMatch((call) -> call.released && call.failure == null);
		assertThat(lost.failure).isNotNull();
		assertThat(this.cell.instance.value).isEqualTo("d");
	}

	@Test
	void callThatACheckpointHasPersistedSucceedsIfTheFollowingFlushIsRefused() {
		this.cell.change(TestOutput.call(0), "a");
		TestOutput persisted = this.cell.change(TestOutput.call(0), "b");
		this.cell.checkpoint("b");
		TestOutput lost = this.cell.change(TestOutput.call(0), "too large");
		this.cell.writer.acknowledge();
		this.cell.flush();
		this.cell.writer.acknowledge();
		this.cell.writer.refuse();
		this.cell.restart();
		assertThat(this.cell.instance.value).isEqualTo("b");
		assertThat(persisted.released).isTrue();
		assertThat(lost.failure).isNotNull();
	}

	@Test
	void callWhoseFlushIsRefusedSucceedsIfALaterCheckpointIsPersisted() {
		TestOutput call = this.cell.change(TestOutput.call(0), "too large");
		this.cell.checkpoint("compacted");
		this.cell.writer.refuse();
		this.cell.restart();
		assertThat(this.cell.instance.value).isEqualTo("compacted");
		assertThat(call.released).isTrue();
	}

	@Test
	void checkpointInATransactionCompletesWithTheCommit() {
		PendingMessage message = this.cell.send(null);
		TestWriter.Transaction transaction = this.cell.writer.begin();
		CompletableFuture<Void> checkpoint = this.cell.checkpoint("a");
		assertThat(checkpoint).isNotDone();
		assertThat(transaction.events).containsExactly("write a");
		transaction.complete(true);
		assertThat(checkpoint).isCompleted();
		assertThat(message.committed()).isCompletedWithValue(true);
		assertThat(this.cell.persistence.stateAfterCrash().state()).isEqualTo(TestInstance.encode("a"));
	}

	@Test
	void waitingForACheckpointInsideItsTransactionFails() {
		this.cell.writer.begin();
		CompletableFuture<Void> checkpoint = this.cell.checkpoint("a");
		assertThatExceptionOfType(ExecutionException.class).isThrownBy(() -> checkpoint.get(1, TimeUnit.SECONDS))
			.withMessageContaining("cannot wait");
	}

	@Test
	void callWhoseCheckpointIsRolledBackDoesNotCountAsHandled() {
		this.cell.handle(TestOutput.call(1).throwing(), () -> {
			TestWriter.Transaction transaction = this.cell.writer.begin();
			CompletableFuture<Void> checkpoint = this.cell.checkpoint("a");
			transaction.complete(false);
			assertThat(checkpoint).failsWithin(Duration.ZERO)
				.withThrowableThat()
				.withMessageContaining("did not commit");
		});
		assertThat(this.cell.writer.inFlight).as("confirmations after an accepted write").isEmpty();
		this.cell.restart();
		assertThat(this.cell.instance.value).isEqualTo("initial");
		assertThat(this.cell.persistence.findReply(1, true)).isNull();
	}

	@Test
	void unknownOutcomeOfACheckpointCrashesTheInstance() {
		this.cell.handle(TestOutput.call(1), () -> {
			TestWriter.Transaction transaction = this.cell.writer.begin();
			this.cell.checkpoint("a");
			transaction.loseConnection();
		});
		assertThat(this.cell.result).isEqualTo(TransactionResult.UNKNOWN);
		assertThat(this.cell.instance.crash()).hasMessageContaining("unknown");
	}

	@Test
	void checkpointInATransactionWaitsForTheWriteInFlight() {
		TestOutput earlier = this.cell.change(TestOutput.call(1), "a");
		this.cell.whileWaiting(this.cell.writer::acknowledge);
		this.cell.writer.begin();
		this.cell.checkpoint("b");
		assertThat(earlier.released).isTrue();
	}

	@Test
	void checkpointInATransactionFailsIfTheWriteInFlightTimesOut() {
		this.cell.time.skip(Duration.ofHours(1));
		this.cell.whileWaiting(() -> this.cell.time.skip(Duration.ofSeconds(30)));
		assertCheckpointDoesNotOvertakeAWrite();
	}

	@Test
	void checkpointInATransactionFailsIfTheProcessIsStoppedDuringAWrite() {
		this.cell.whileWaiting(() -> this.cell.ending = true);
		assertCheckpointDoesNotOvertakeAWrite();
	}

	@Test
	void checkpointInATransactionFailsIfItsWaitIsInterrupted() {
		this.cell.whileWaiting(Thread.currentThread()::interrupt);
		assertCheckpointDoesNotOvertakeAWrite();
		assertThat(Thread.interrupted()).isTrue();
	}

	private void assertCheckpointDoesNotOvertakeAWrite() {
		this.cell.change(TestOutput.call(1), "a");
		TestWriter.Transaction transaction = this.cell.writer.begin();
		assertThatIllegalStateException().isThrownBy(() -> this.cell.checkpoint("b"))
			.withMessageContaining("has not completed");
		assertThat(transaction.written).isEmpty();
	}

}
