/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor.persistence;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

import org.jspecify.annotations.Nullable;

import org.springframework.util.Assert;

import io.processhub.annotation.Durability;
import io.processhub.memory.MemoryBudget;
import io.processhub.propagation.Propagation;
import io.processhub.state.PendingMessage;
import io.processhub.state.PersistenceSettings;
import io.processhub.state.Projection;
import io.processhub.state.Reminder;
import io.processhub.state.Reminders;
import io.processhub.state.Snapshot;
import io.processhub.store.NewMessage;
import io.processhub.supervisor.TestCodec;
import io.processhub.supervisor.persistence.MessageOutput.Source;
import io.processhub.test.ManualTime;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A cell that calls its {@link StatePersistence} in the same order as the supervisor. The
 * process starts with the state {@code initial}.
 */
final class TestCell implements CellHandle {

	static final Assignment INITIAL = new Assignment(1, 0, 0);
	static final Assignment CURRENT = new Assignment(2, 0, 0);
	static final int MEMORY = 100_000;

	final ManualTime time = new ManualTime();

	final TestWriter writer = new TestWriter();

	final PersistenceContext context = new PersistenceContext("hub", TestCodec.deterministic(), this.time,
			Runnable::run, new HashSet<>(), new MemoryBudget(MEMORY), Propagation.NONE);

	final List<MessageOutput> retried = new ArrayList<>();

	final StatePersistence persistence;

	TestInstance instance;

	Reminders reminders = Reminders.NONE;

	@Nullable Projection projection;

	boolean ending;

	boolean stopped;

	TransactionResult result;

	private @Nullable Runnable whileWaiting;

	private int idleWaits;

	private long callId;

	TestCell(Durability durability) {
		this.persistence = (durability == Durability.STORE) ? new WriteThroughPersistence(this, true)
				: StatePersistence.of(this, new PersistenceSettings(durability, 1, null));
		start(Snapshot.of(TestInstance.encode("initial"), Reminders.NONE));
	}

	static Reminder reminder(long due) {
		return new Reminder(due, 0, null, null, -1, null, new byte[0], -1, due, 0, Map.of());
	}

	void start(Snapshot snapshot) {
		this.instance = new TestInstance(TestInstance.decode(snapshot.state()));
		this.persistence.onStart(snapshot);
	}

	TestOutput change(TestOutput output, String value) {
		return handle(output, () -> this.instance.value = value);
	}

	TestOutput handle(TestOutput output, Runnable handler) {
		return handle(output, false, handler);
	}

	TestOutput read() {
		return handle(TestOutput.call(0), true, () -> {
		});
	}

	TestOutput handle(TestOutput output, boolean readOnly, Runnable handler) {
		this.callId = output.callId();
		this.persistence.beforeMessage();
		handler.run();
		this.result = this.persistence.takeTransactionResult(output.source() == Source.DURABLE_MESSAGE,
				output.error() != null, false);
		if (!this.persistence.afterMessage(output, readOnly)) {
			output.release();
		}
		this.callId = 0;
		flush();
		return output;
	}

	void flush() {
		if (this.instance.crash() == null && this.persistence.isFlushDue()) {
			this.persistence.flush(this.instance);
		}
	}

	/**
	 * Acknowledge requests until none is left.
	 */
	void settle() {
		flush();
		for (int i = 0; !this.writer.inFlight.isEmpty(); i++) {
			Assert.state(i < 10, "The process never stops writing");
			this.writer.acknowledge();
			flush();
		}
	}

	CompletableFuture<Void> checkpoint(String value) {
		this.instance.value = value;
		return this.persistence.checkpoint(this.instance);
	}

	void remind(String name, @Nullable Reminder reminder) {
		this.reminders = this.reminders.with(name, reminder);
		this.persistence.onRemindersChanged();
	}

	StoreCommits commits() {
		return this.persistence.storeCommits();
	}

	/**
	 * Send a durable message, which is delayed if it has a key.
	 */
	PendingMessage send(@Nullable String key) {
		return commits().include(
				new NewMessage("other", key, "name", new byte[0], Instant.EPOCH, (key != null) ? Instant.MAX : null));
	}

	void crash() {
		this.instance.crash(new IllegalStateException("Crashed"));
	}

	/**
	 * Replace the instance, which must have crashed, once its requests have been
	 * acknowledged.
	 */
	void restart() {
		settle();
		Assert.state(!this.persistence.isWriting(), "The restart would wait forever");
		this.persistence.onCrash(this.instance);
		start(this.persistence.stateAfterCrash());
	}

	/**
	 * Run a task on another thread once the persistence blocks on the monitor of this
	 * cell.
	 */
	void whileWaiting(Runnable task) {
		this.whileWaiting = task;
	}

	@Override
	public boolean isEnding() {
		// The persistence calls this method under the monitor, just before it waits
		if (this.whileWaiting != null) {
			new Thread(() -> update(this::runWaitingTask)).start();
		}
		else {
			assertThat(++this.idleWaits).as("waits that nothing would end").isOne();
		}
		return this.ending;
	}

	private void runWaitingTask() {
		Runnable task = this.whileWaiting;
		this.whileWaiting = null;
		if (task != null) {
			task.run();
		}
	}

	@Override
	public String id() {
		return "p";
	}

	@Override
	public PersistenceContext persistenceContext() {
		return this.context;
	}

	@Override
	public StateWriter stateWriter() {
		return this.writer;
	}

	@Override
	public @Nullable Projection projection() {
		return this.projection;
	}

	@Override
	public InstanceHandle instance() {
		return this.instance;
	}

	@Override
	public Assignment assignmentForWrites(boolean initial) {
		return initial ? INITIAL : CURRENT;
	}

	@Override
	public Reminders reminders() {
		return this.reminders;
	}

	@Override
	public void restoreReminders(Reminders reminders) {
		this.reminders = reminders;
	}

	@Override
	public long currentCallId() {
		return this.callId;
	}

	@Override
	public boolean isStopped() {
		return this.stopped;
	}

	@Override
	public synchronized void update(Runnable change) {
		change.run();
		notifyAll();
	}

	@Override
	public void retryElsewhere(List<MessageOutput> calls) {
		this.retried.addAll(calls);
	}

}
