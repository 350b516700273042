/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor.persistence;

import java.util.List;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import io.processhub.ProcessUnavailableException;
import io.processhub.annotation.Durability;
import io.processhub.state.PendingMessage;
import io.processhub.state.Reminder;
import io.processhub.state.Reminders;
import io.processhub.state.Snapshot;
import io.processhub.supervisor.persistence.MessageOutput.Source;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/**
 * Tests for the buffered output and the next snapshot of a
 * {@link WriteThroughPersistence} whose instance crashes or stops.
 */
class CrashAndStopTests {

	private TestCell cell = new TestCell(Durability.STORE);

	@ParameterizedTest
	@EnumSource(names = { "CALL", "MESSAGE" })
	void messagesOfAHandlerThatCrashesAreNotSent(Source source) {
		TestOutput output = TestOutput.of(source).sending(1).throwing();
		this.cell.handle(output, this.cell::crash);
		this.cell.restart();
		assertThat(output.released).isTrue();
		assertThat(output.sentMessages).isZero();
	}

	@Test
	void exceptionIsReplacedIfTheOwnershipCannotBeConfirmed() {
		TestOutput call = this.cell.handle(TestOutput.call(1).sized(TestCell.MEMORY).throwing(), this.cell::crash);
		assertThat(this.cell.persistence.isWriting()).isTrue();
		assertThat(this.cell.persistence.bufferedOutput()).isOne();
		assertThat(this.cell.context.memory().used()).isPositive();
		this.cell.writer.refuse();
		assertThat(call.released).isFalse();
		assertThat(call.failure).isInstanceOf(ProcessUnavailableException.class).hasCause(call.error);
		assertThat(this.cell.persistence.isWriting()).isFalse();
		assertThat(this.cell.context.memory().used()).isZero();
	}

	@Test
	void refusedWriteFailsItsOutputAndAllLaterOutput() {
		List<TestOutput> outputs = List.of(this.cell.change(TestOutput.call(1), "a"),
				this.cell.change(TestOutput.call(2), "b"), this.cell.read());
		assertThat(this.cell.persistence.isDiscardingChanges()).isFalse();
		this.cell.writer.refuse();
		assertThat(this.cell.persistence.isDiscardingChanges()).isTrue();
		this.cell.flush();
		assertThat(this.cell.persistence.isDiscardingChanges()).isTrue();
		this.cell.restart();
		assertThat(outputs)
			.allSatisfy((output) -> assertThat(output.failure).isExactlyInstanceOf(ProcessUnavailableException.class)
				.hasRootCauseMessage("Refused by the store"));
		assertThat(this.cell.instance.value).isEqualTo("initial");
		assertThat(this.cell.persistence.findReply(1, true)).isNull();
	}

	@ParameterizedTest
	@CsvSource({ "STREAM_TASK, 1", "CALL, 0" })
	void refusedWriteCountsAgainstAReminderUnlessAnotherMessageMayHaveCausedIt(Source other, int attempts) {
		this.cell.change(TestOutput.call(1), "a");
		TestOutput reminder = this.cell.change(TestOutput.of(Source.REMINDER), "b");
		this.cell.change(TestOutput.of(other), "c");
		this.cell.writer.acknowledge();
		this.cell.flush();
		this.cell.writer.refuse();
		this.cell.restart();
		// A later crash does not count the attempt again
		this.cell.crash();
		this.cell.restart();
		assertThat(reminder.failedAttempts).isEqualTo(attempts);
	}

	@Test
	void refusedWriteAfterACheckpointCountsAgainstAReminderBeforeTheRetryIsSaved() {
		this.cell.checkpoint("a");
		this.cell.settle();
		TestOutput reminder = this.cell.change(TestOutput.of(Source.REMINDER), "b");
		this.cell.writer.refuse();
		this.cell.flush();
		assertThat(this.cell.persistence.hasUnsavedRetry()).isTrue();
		this.cell.persistence.saveRetry();
		assertThat(reminder.failedAttempts).isOne();
		assertThat(this.cell.persistence.hasUnsavedRetry()).isFalse();
		this.cell.restart();
		assertThat(reminder.failedAttempts).isOne();
	}

	@ParameterizedTest
	@CsvSource({ "false, 1", "true, 0" })
	void crashCountsAgainstLostDurableMessagesUnlessAnotherMessageHasCausedIt(boolean overMessage, int attempts) {
		this.cell.change(TestOutput.call(1), "a");
		TestOutput durable = this.cell.change(TestOutput.of(Source.DURABLE_MESSAGE), "b");
		TestOutput reminder = this.cell.change(TestOutput.of(Source.REMINDER), "c");
		this.cell.instance.crashedOverMessage = overMessage;
		this.cell.crash();
		this.cell.restart();
		assertThat(durable.failure).isNotNull();
		assertThat(durable.failedAttempts).isEqualTo(attempts);
		assertThat(reminder.failedAttempts).isZero();
	}

	@ParameterizedTest
	@EnumSource(names = { "PERIODIC", "CLUSTER", "STORE" })
	void replacedInstanceCannotTakeACheckpoint(Durability durability) {
		this.cell = new TestCell(durability);
		TestInstance replaced = this.cell.instance;
		this.cell.start(Snapshot.of(TestInstance.encode("newer"), Reminders.NONE));
		assertThatIllegalStateException().isThrownBy(() -> this.cell.persistence.checkpoint(replaced))
			.withMessageContaining("an instance that has ended cannot take a checkpoint");
		assertThat(this.cell.writer.inFlight).isEmpty();
	}

	@Test
	void checkpointOfAnEarlierInstanceDoesNotHideThatChangesAreLost() {
		this.cell.checkpoint("a");
		this.cell.crash();
		this.cell.restart();
		TestOutput call = this.cell.change(TestOutput.call(0), TestInstance.UNSERIALIZABLE);
		this.cell.restart();
		assertThat(call.failure).hasMessageContaining("are lost");
	}

	@Test
	void durableMessageOfACrashedInstanceIsNotCommittedByTheNextOne() {
		PendingMessage message = this.cell.send(null);
		this.cell.crash();
		this.cell.restart();
		this.cell.change(TestOutput.call(1), "a");
		assertThat(message.committed()).isCompletedWithValue(false);
		assertThat(this.cell.writer.written.get(0).messages()).isEmpty();
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void handedOverStateIsWrittenOnceDespiteACrash(boolean writtenBefore) {
		this.cell = new TestCell(Durability.CLUSTER);
		if (writtenBefore) {
			this.cell.settle();
		}
		this.cell.crash();
		this.cell.restart();
		this.cell.settle();
		assertThat(this.cell.writer.states()).containsExactly("initial");
	}

	@Test
	void crashRestoresTheRemindersWithWhichTheInstanceHasStarted() {
		this.cell.start(Snapshot.of(null, Reminders.NONE.with("kept", TestCell.reminder(1))));
		this.cell.remind("lost", TestCell.reminder(2));
		this.cell.crash();
		this.cell.restart();
		assertThat(this.cell.reminders.byName()).containsOnlyKeys("kept");
	}

	@Test
	void retryOfAReminderSurvivesTheCrashAndIsWritten() {
		this.cell.crash();
		failReminder("r");
		this.cell.restart();
		this.cell.settle();
		assertThat(this.cell.writer.written.get(0).reminders().byName()).containsOnlyKeys("r");
	}

	@Test
	void retryOfAReminderOverridesEverySnapshotInFlight() {
		this.cell.change(TestOutput.call(1), "a");
		this.cell.checkpoint("b");
		this.cell.crash();
		failReminder("r");
		this.cell.restart();
		assertThat(this.cell.reminders.byName()).containsOnlyKeys("r");
	}

	@Test
	void reminderThatHasSucceededOnARetryIsNotRestoredAfterAnotherOneFails() {
		this.cell.change(TestOutput.call(1), "a");
		failReminder("first");
		this.cell.handle(TestOutput.of(Source.REMINDER), () -> this.cell.remind("first", null));
		this.cell.writer.acknowledge();
		this.cell.flush();
		failReminder("second");
		this.cell.crash();
		this.cell.restart();
		assertThat(this.cell.reminders.byName()).containsOnlyKeys("second");
	}

	@Test
	void permanentStopReleasesTheOutputAndItsMemory() {
		TestOutput call = this.cell.change(TestOutput.call(1).sized(TestCell.MEMORY), "a");
		this.cell.persistence.onStop(true);
		assertThat(call.released).isTrue();
		this.cell.change(TestOutput.call(2).sized(TestCell.MEMORY), "late");
		assertThat(this.cell.context.memory().used()).isZero();
	}

	@Test
	void stopReleasesTheMemoryOfASnapshotInFlight() {
		this.cell.instance.value = "a".repeat(TestCell.MEMORY);
		this.cell.persistence.onSnapshotLost(true);
		this.cell.flush();
		this.cell.persistence.onStop(false);
		assertThat(this.cell.context.memory().used()).isZero();
	}

	@ParameterizedTest
	@CsvSource({ "true, 1", "false, 0" })
	void stopReleasesNothingWhileADurableMessageIsUncommitted(boolean permanent, int attempts) {
		PendingMessage message = this.cell.send(null);
		TestOutput durable = this.cell.change(TestOutput.of(Source.DURABLE_MESSAGE), "a");
		TestOutput call = this.cell.change(TestOutput.call(1), "b");
		this.cell.persistence.onStop(permanent);
		assertThat(message.committed()).isCompletedWithValue(false);
		assertThat(durable.failure).isInstanceOf(ProcessUnavailableException.class);
		assertThat(durable.failedAttempts).isEqualTo(attempts);
		assertThat(call.isWaiting()).isTrue();
		assertThat(this.cell.retried).containsExactly(call);
	}

	private void failReminder(String name) {
		Reminder retry = TestCell.reminder(10);
		this.cell.reminders = this.cell.reminders.with(name, retry);
		this.cell.persistence.onReminderFailed(name, retry);
	}

}
