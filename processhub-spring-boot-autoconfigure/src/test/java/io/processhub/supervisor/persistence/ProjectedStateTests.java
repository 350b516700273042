/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor.persistence;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.util.Assert;

import io.processhub.annotation.Durability;
import io.processhub.process.StateProjection;
import io.processhub.state.Projection;
import io.processhub.store.EntryLockedException;
import io.processhub.supervisor.persistence.MessageOutput.Source;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link ProjectedState}.
 */
class ProjectedStateTests {

	private static final String REJECTED = "rejected";

	private final TestCell cell = new TestCell(Durability.STORE);

	private final List<TestWriter.Transaction> committed = new ArrayList<>();

	private Consumer<Runnable> transactions = this::inTransaction;

	private int locks;

	@BeforeEach
	void addProjection() {
		this.cell.projection = new Projection(new Rows(), (task) -> this.transactions.accept(task));
	}

	@Test
	void stateReplyAndProjectionAreCommittedTogether() {
		TestOutput call = change(1, "a");
		assertThat(events()).containsExactly("begin, write a, project a");
		assertThat(this.committed.get(0).written.get(0).deduplicationTable().isProjected()).isTrue();
		assertThat(isProjected()).isTrue();
		assertThat(call.released).isTrue();
		assertThat(this.cell.writer.written).isEmpty();
	}

	@Test
	void projectionIsUpdatedOnlyIfTheStateHasChanged() {
		change(1, "initial");
		this.cell.settle();
		change(2, "a");
		change(3, "initial");
		change(4, "initial");
		assertThat(events()).containsExactly("begin, write a, project a", "begin, write initial, project initial");
	}

	@Test
	void failedProjectionRevertsTheState() {
		assertThat(change(1, REJECTED).error).hasMessage(REJECTED);
		this.cell.settle();
		assertThat(this.cell.result).isEqualTo(TransactionResult.ROLLED_BACK);
		assertThat(this.cell.instance.value).isEqualTo("initial");
		assertThat(isProjected()).isFalse();
		handle(2, () -> this.cell.checkpoint("initial"));
		assertThat(events()).containsExactly("write initial");
		assertThat(this.committed.get(0).written.get(0).deduplicationTable().isProjected()).isFalse();
	}

	@Test
	void failedProjectionKeepsACheckpointOfTheSameHandler() {
		handle(1, () -> {
			this.cell.checkpoint("a");
			this.cell.instance.value = REJECTED;
		});
		assertThat(this.cell.instance.value).isEqualTo("a");
		assertThat(events()).containsExactly("write a, project a");
	}

	@Test
	void stateThatReturnsToItsOldValueWithinATransactionIsProjectedAgain() {
		handle(1, () -> inTransaction(() -> {
			this.cell.checkpoint("a");
			this.cell.checkpoint("initial");
		}));
		assertThat(events()).containsExactly("write a, project a, write initial, project initial");
	}

	@Test
	void changeOutsideAHandlerIsProjectedByTheNextFlush() {
		change(1, "a");
		this.cell.change(TestOutput.of(Source.STREAM_TASK), "b");
		assertThat(events()).endsWith("write b, project b");
	}

	@Test
	void changeOfAFailedHandlerIsProjectedBeforeTheNextMessage() {
		this.cell.persistence.projected().beforeHandler(this.cell.instance);
		this.cell.instance.value = "a";
		this.cell.persistence.projected().afterMessage(this.cell.instance, true);
		assertThat(events()).containsExactly("write a, project a");
	}

	@Test
	void instanceCrashesIfTheChangeOfAFailedHandlerCannotBeProjected() {
		this.transactions = Runnable::run;
		this.cell.persistence.projected().beforeHandler(this.cell.instance);
		this.cell.instance.value = "a";
		this.cell.persistence.projected().afterMessage(this.cell.instance, true);
		assertThat(this.cell.instance.crash()).hasMessage(Projection.NO_TRANSACTION);
	}

	@Test
	void changeIsRevertedIfTheTransactionIsNotOnTheStore() {
		this.transactions = Runnable::run;
		assertThat(change(1, "a").error).hasMessage(Projection.NO_TRANSACTION);
		assertThat(this.cell.instance.value).isEqualTo("initial");
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void transactionBeginsAfterTheRequestInFlight(boolean checkpoint) {
		change(1, "initial");
		this.cell.whileWaiting(this.cell.writer::acknowledge);
		handle(2, checkpoint ? () -> this.cell.checkpoint("a") : () -> this.cell.instance.value = "a");
		assertThat(this.committed.get(0).inFlightAtBegin).isZero();
	}

	@Test
	void transactionThatMeetsALockIsRetriedWithTheChangedState() {
		this.locks = 1;
		assertThat(change(1, "a").error).isNull();
		assertThat(events()).containsExactly("begin, write a, project a");
	}

	@Test
	void interruptEndsTheRetriesAndRevertsTheState() {
		this.locks = 1;
		Thread.currentThread().interrupt();
		TestOutput call = change(1, "a");
		assertThat(Thread.interrupted()).isTrue();
		assertThat(call.error).isInstanceOf(EntryLockedException.class);
		assertThat(this.cell.instance.value).isEqualTo("initial");
	}

	@Test
	void lockThatIsReportedAfterTheRollbackHasRevertedTheStateFailsTheCall() {
		this.transactions = (task) -> {
			this.transactions = this::inTransaction;
			TestWriter.Transaction transaction = this.cell.writer.begin();
			task.run();
			transaction.complete(false);
			throw new EntryLockedException("Locked", null);
		};
		TestOutput call = change(1, "a");
		assertThat(call.error).isInstanceOf(EntryLockedException.class);
		assertThat(this.committed).isEmpty();
	}

	private TestOutput change(long callId, String value) {
		return handle(callId, () -> this.cell.instance.value = value);
	}

	private TestOutput handle(long callId, Runnable handler) {
		TestOutput call = TestOutput.call(callId);
		ProjectedState projected = this.cell.persistence.projected();
		return this.cell.handle(call, () -> {
			projected.beforeHandler(this.cell.instance);
			handler.run();
			try {
				projected.commitHandler(this.cell.instance, call.value);
			}
			catch (RuntimeException ex) {
				call.error = ex;
			}
			projected.afterMessage(this.cell.instance, call.error != null);
		});
	}

	private void inTransaction(Runnable task) {
		TestWriter.Transaction transaction = this.cell.writer.begin();
		if (this.locks-- > 0) {
			transaction.writeFailure = new EntryLockedException("Locked", null);
		}
		try {
			task.run();
		}
		catch (RuntimeException ex) {
			transaction.complete(false);
			throw ex;
		}
		this.committed.add(transaction);
		transaction.complete(true);
	}

	private List<String> events() {
		return this.committed.stream().map((transaction) -> String.join(", ", transaction.events)).toList();
	}

	private boolean isProjected() {
		return this.cell.persistence.snapshot(null).deduplicationTable().isProjected();
	}

	private final class Rows implements StateProjection<Object> {

		@Override
		public void update(String id, Object process) {
			Assert.state(!REJECTED.equals(process), REJECTED);
			ProjectedStateTests.this.cell.writer.open.events.add("project " + process);
		}

		@Override
		public void remove(String id) {
		}

	}

}
