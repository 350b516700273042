/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor.persistence;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import io.processhub.annotation.Durability;
import io.processhub.state.CallDeduplicationTable.RecordedReply;
import io.processhub.state.PendingMessage;
import io.processhub.state.Snapshot;
import io.processhub.supervisor.persistence.MessageOutput.Source;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/**
 * Tests for the snapshots, replies and durable messages that a {@link HandlerTransaction}
 * commits or reverts.
 */
class TransactionalCommitTests {

	private final TestCell cell = new TestCell(Durability.STORE);

	private TestWriter.Transaction transaction;

	@Test
	void replyThatIsCommittedWithTheStateNeedsNoFurtherRequest() {
		TestOutput call = this.cell.handle(TestOutput.call(1), () -> commitWithReply("reply"));
		assertThat(this.transaction.events).containsExactly("begin", "last", "write a");
		assertThat(recordedReply(this.transaction.written.get(0))).isEqualTo("reply");
		assertThat(call.released).isTrue();
		assertThat(this.cell.writer.assignments).isEmpty();
	}

	@Test
	void replyThatAnAdviceReplacesAfterTheCommitIsWrittenBeforeItIsSent() {
		TestOutput call = this.cell.handle(TestOutput.call(1), () -> commitWithReply("replaced"));
		assertThat(call.isWaiting()).isTrue();
		assertThat(recordedReply(this.cell.writer.written.get(0))).isEqualTo("reply");
	}

	@Test
	void committedReplyIsNotReplayedIfAnAdviceThenCrashesTheInstance() {
		this.cell.handle(TestOutput.call(1).throwing(), () -> {
			commitWithReply("replaced");
			this.cell.crash();
		});
		this.cell.restart();
		assertThat(this.cell.persistence.findReply(1, true)).isEqualTo(RecordedReply.notKept());
	}

	@Test
	void changeAfterTheCommitIsWrittenBeforeTheReply() {
		TestOutput call = this.cell.handle(TestOutput.call(1), () -> {
			commitWithReply("reply");
			this.cell.instance.value = "b";
		});
		assertThat(call.isWaiting()).isTrue();
		assertThat(this.cell.writer.states()).containsExactly("b");
	}

	@Test
	void replyWaitsForASecondWriteIfSomeNodesDoNotReadTheStore() {
		this.cell.writer.transactionSufficient = false;
		TestOutput call = this.cell.handle(TestOutput.call(1), () -> commitWithReply("reply"));
		assertThat(call.isWaiting()).isTrue();
		assertThat(this.cell.writer.states()).containsExactly("a");
	}

	@Test
	void commitDoesNotConfirmTheOwnershipForLaterCalls() {
		this.cell.handle(TestOutput.call(1), () -> commitWithReply("reply"));
		assertThat(this.cell.change(TestOutput.call(0), "a").isWaiting()).isTrue();
		assertThat(this.cell.handle(TestOutput.call(2).throwing(), this.cell::crash).isWaiting()).isTrue();
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void transactionBeginsAfterTheWriteInFlight(boolean readOnly) {
		this.cell.change(TestOutput.call(1), "a");
		this.cell.whileWaiting(this.cell.writer::acknowledge);
		begin(readOnly);
		assertThat(this.transaction.inFlightAtBegin).isZero();
	}

	@Test
	void readOnlyHandlerCommitsTheStateOnlyIfItSendsADurableMessage() {
		begin(true);
		commit();
		assertThat(this.transaction.events).isEmpty();
		begin(true);
		this.cell.commits().beforeSendInHandlerTransaction();
		commit();
		assertThat(this.transaction.events).containsExactly("last", "write initial");
	}

	@Test
	void earlierMessageIsWrittenAheadOfOneThatIsSentInTheTransaction() {
		PendingMessage earlier = this.cell.send(null);
		begin(false);
		this.cell.commits().beforeSendInHandlerTransaction();
		assertThat(this.transaction.written.get(0).messages()).containsExactly(earlier);
	}

	@Test
	void writeInTheMiddleOfAHandlerIsNotAnnouncedAsTheLast() {
		this.cell.send(null);
		begin(false);
		this.cell.commits().beforeSendInHandlerTransaction();
		this.cell.instance.value = "a";
		commit();
		assertThat(this.transaction.events).containsExactly("begin", "write initial", "last", "write a");
	}

	@Test
	void journalEntriesAreIncludedOnlyInTheLastWriteOfAHandler() {
		this.cell.send(null);
		begin(false);
		this.cell.commits().beforeSendInHandlerTransaction();
		assertThat(this.cell.instance.callbacks).containsExactly("before");
		this.cell.commits().writeInHandlerTransaction();
		assertThat(this.cell.instance.callbacks).containsExactly("before", "before", "last journal entries");
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void instanceIsToldOfACheckpointInATransactionOnlyIfTheTransactionCommits(boolean committed) {
		this.transaction = this.cell.writer.begin();
		this.cell.checkpoint("a");
		assertThat(this.cell.instance.callbacks).doesNotContain("after a");
		this.transaction.complete(committed);
		assertThat(this.cell.instance.callbacks.contains("after a")).isEqualTo(committed);
	}

	@Test
	void crashedInstanceCannotCommit() {
		begin(false);
		this.cell.crash();
		assertThatIllegalStateException().isThrownBy(this::commit).withMessageContaining("cannot commit");
	}

	@Test
	void transactionAwaitsItsSnapshotFromItsBeginUntilTheLastWrite() {
		assertThat(this.cell.commits().awaitsSnapshot()).isFalse();
		begin(false);
		assertThat(this.cell.commits().awaitsSnapshot()).isTrue();
		this.cell.commits().writeInHandlerTransaction();
		assertThat(this.cell.commits().awaitsSnapshot()).isFalse();
	}

	@Test
	void stoppedProcessStillWritesItsSnapshotIfADurableMessageDependsOnIt() {
		PendingMessage message = this.cell.send(null);
		begin(false);
		this.cell.stopped = true;
		commit();
		assertThat(message.committed()).isCompletedWithValue(true);
	}

	@Test
	void stoppedProcessWritesNoSnapshotIfNothingDependsOnIt() {
		begin(false);
		this.cell.stopped = true;
		commit();
		assertThat(this.transaction.written).isEmpty();
	}

	@Test
	void stoppedProcessStillWritesItsSnapshotIfTheInstanceAddsAChangeBeforeTheCommit() {
		begin(false);
		this.cell.stopped = true;
		this.cell.instance.onBeforeCheckpoint = () -> this.cell.send("key");
		commit();
		assertThat(this.transaction.written).hasSize(1);
	}

	@Test
	void rollbackUndoesOnlyTheMessagesAndCancellationsOfItsHandler() {
		PendingMessage cancelled = this.cell.send("cancelled");
		this.cell.commits().cancel("cancelled", Optional::empty, Optional::empty);
		PendingMessage kept = this.cell.send("kept");
		begin(false);
		this.cell.commits().cancel("kept", Optional::empty, Optional::empty);
		PendingMessage undone = this.cell.send(null);
		rollBack(false);
		this.cell.settle();
		assertThat(undone.committed()).isCompletedWithValue(false);
		assertThat(this.cell.writer.written.get(0).messages()).containsExactly(cancelled, kept)
			.filteredOn(PendingMessage::isCancelled)
			.containsExactly(cancelled);
	}

	@Test
	void rollbackOfAReadOnlyHandlerPersistsTheStateThatAReplacementStartsWith() {
		this.cell.instance.value = "set at the start";
		this.cell.handle(TestOutput.call(1), true, () -> {
			begin(true);
			this.cell.commits().beforeSendInHandlerTransaction();
			rollBack(false);
		});
		this.cell.settle();
		assertThat(this.cell.persistence.stateAfterCrash().state()).isEqualTo(TestInstance.encode("set at the start"));
	}

	@Test
	void rollbackKeepsACheckpointThatWasTakenOutsideTheTransaction() {
		begin(false);
		this.cell.writer.open = null;
		this.cell.checkpoint("kept");
		this.cell.instance.value = "undone";
		this.cell.whileWaiting(this.cell.writer::acknowledge);
		rollBack(false);
		assertThat(this.cell.instance.value).isEqualTo("kept");
	}

	@Test
	void rollbackOfACheckpointInTheHandlerTransactionDoesNotCrashTheInstance() {
		begin(false);
		CompletableFuture<Void> checkpoint = this.cell.checkpoint("a");
		rollBack(false);
		assertThat(checkpoint).isCompletedExceptionally();
		assertThat(this.cell.instance.crash()).isNull();
	}

	@Test
	void rollbackOfACheckpointInAnInnerTransactionCrashesTheInstance() {
		begin(false);
		TestWriter.Transaction inner = this.cell.writer.begin();
		this.cell.checkpoint("a");
		inner.complete(false);
		assertThat(this.cell.instance.crash()).isNotNull();
	}

	@Test
	void durableMessageIsRedeliveredIfAnAdviceSwallowsTheRollback() {
		this.cell.handle(TestOutput.of(Source.DURABLE_MESSAGE), () -> {
			begin(false);
			this.transaction.complete(false);
			this.cell.instance.value = "changed by a listener";
			this.cell.commits().afterHandlerRollback(true, false);
		});
		assertThat(this.cell.result).isEqualTo(TransactionResult.DISCARDED);
		assertThat(this.cell.instance.value).isEqualTo("initial");
	}

	@ParameterizedTest
	@CsvSource({ "false, false, ROLLED_BACK", "false, true, DISCARDED", "true, false, DISCARDED" })
	void rollbackOfAnAsynchronousHandlerReplacesTheInstance(boolean redelivered, boolean changed,
			TransactionResult result) {
		begin(false);
		this.cell.instance.value = "a";
		rollBack(true);
		if (changed) {
			this.cell.remind("late", TestCell.reminder(1));
		}
		assertThat(this.cell.persistence.takeTransactionResult(redelivered, false, true)).isEqualTo(result);
		assertThat(this.cell.instance.abandonedWith).isEqualTo("initial");
		assertThat(this.cell.reminders.byName()).isEmpty();
	}

	private void begin(boolean readOnly) {
		if (readOnly) {
			this.cell.commits().beforeReadOnlyHandlerTransaction(this.cell.instance);
		}
		else {
			this.cell.commits().beforeHandlerTransaction(this.cell.instance);
		}
		this.transaction = this.cell.writer.begin();
		this.cell.commits().joinHandlerTransaction();
	}

	private void commit() {
		this.cell.commits().writeInHandlerTransaction();
		this.transaction.complete(true);
	}

	private void rollBack(boolean asynchronous) {
		this.transaction.complete(false);
		this.cell.commits().afterHandlerRollback(false, asynchronous);
	}

	private void commitWithReply(Object reply) {
		begin(false);
		this.cell.instance.value = "a";
		this.cell.commits().onHandlerReturn(reply);
		commit();
	}

	private @Nullable Object recordedReply(Snapshot snapshot) {
		return this.cell.context.codec().decode(snapshot.deduplicationTable().find(1, true).value());
	}

}
