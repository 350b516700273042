/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor.persistence;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

import org.jspecify.annotations.Nullable;

import io.processhub.ProcessUnavailableException;
import io.processhub.annotation.Durability;
import io.processhub.logging.ErrorText;
import io.processhub.state.CallDeduplicationTable.RecordedReply;
import io.processhub.state.EncodedState;
import io.processhub.state.PendingMessage;
import io.processhub.state.Reminder;
import io.processhub.state.Snapshot;
import io.processhub.state.WorkStatus;
import io.processhub.store.TakenRequests;
import io.processhub.supervisor.persistence.MessageOutput.Source;
import io.processhub.time.HubScheduler;
import io.processhub.work.Worker;

/**
 * The persistence for {@link Durability#CLUSTER} and {@link Durability#STORE}. The state
 * is written after each change, and an {@link OutputGate} buffers replies and sent
 * messages until the write has been acknowledged. If a handler that is not read-only
 * leaves the state unchanged, its output waits instead for a confirmation that the
 * instance still owns the process. After a crash, the process restarts from the last
 * persisted snapshot.
 */
final class WriteThroughPersistence extends DurablePersistence {

	private static final Duration WRITE_TIMEOUT = Duration.ofSeconds(30);

	private static final long POLL_MILLIS = 100;

	private final OutputGate gate;

	private final boolean stored;

	/**
	 * Tracks the durable messages and transactions of a {@code STORE} process. Created on
	 * first use.
	 */
	private volatile @Nullable StoreCommits commits;

	/**
	 * Whether the store has accepted a snapshot in a transaction of the current handler.
	 * The accepted write proves that the instance still owns the process, even if the
	 * transaction later rolls back.
	 */
	private volatile boolean ownershipConfirmed;

	/**
	 * Whether the transaction around the current handler has committed.
	 */
	private boolean committed;

	/**
	 * The reply to the current call, if it was included in the last snapshot for a
	 * checkpoint or a transaction. If the actual reply is the same, it need not be
	 * written again. Guarded by the monitor of the cell.
	 */
	private @Nullable RecordedReply recordedReply;

	/**
	 * The reminder whose flush has been refused, until the resulting crash is handled.
	 * Guarded by the monitor of the cell.
	 */
	private @Nullable RefusedReminder refusedReminder;

	/**
	 * Whether the row says that the process has work, or a write that says so has been
	 * requested. The end of the work is not worth a write of its own. Guarded by the
	 * monitor of the cell.
	 */
	private boolean workRecorded;

	/**
	 * Guarded by the monitor of the cell.
	 */
	private ProcessRequests requests = ProcessRequests.NONE;

	WriteThroughPersistence(CellHandle cell, boolean stored) {
		super(cell);
		this.gate = new OutputGate(cell);
		this.stored = stored;
	}

	OutputGate gate() {
		return this.gate;
	}

	@Override
	public void onStart(Snapshot snapshot) {
		this.cell.restoreReminders(snapshot.reminders());
		this.gate.begin(snapshot, this.stored);
		this.workRecorded = snapshot.work() == WorkStatus.PRESENT;
		StoreCommits current = this.commits;
		if (current != null) {
			current.onStart();
		}
	}

	// Callbacks before and after the handling of a message

	@Override
	public boolean acceptsMessage(boolean durable) {
		StoreCommits current = this.commits;
		if (current != null && current.replies().isInFlight()) {
			return false;
		}
		// Delay a durable message until the changes of the previous message are being
		// flushed. A failure of the durable message would restart the instance and lose
		// those changes
		return !this.gate.isFull() && !(durable && this.gate.isLastAtRisk());
	}

	@Override
	public @Nullable RecordedReply findReply(long callId, boolean retried) {
		if (callId == 0) {
			return null;
		}
		synchronized (this.cell) {
			return this.gate.calls().find(callId, retried);
		}
	}

	@Override
	public boolean addMerge(long id) {
		synchronized (this.cell) {
			return this.gate.addMerge(id);
		}
	}

	@Override
	public void removeMerge(long id) {
		synchronized (this.cell) {
			this.gate.calls().remove(id);
		}
	}

	@Override
	public boolean afterDuplicate(MessageOutput output) {
		if (!isAvailable()) {
			return false;
		}
		synchronized (this.cell) {
			InstanceHandle instance = this.cell.instance();
			if (instance == null || instance.isRunnable()) {
				return false;
			}
			this.gate.hold(output, false);
			return true;
		}
	}

	@Override
	public boolean beforeMessage() {
		this.ownershipConfirmed = false;
		this.committed = false;
		return isAvailable();
	}

	void onOwnershipConfirmed() {
		this.ownershipConfirmed = true;
	}

	@Override
	public boolean afterMessage(MessageOutput output, boolean declaredReadOnly) {
		if (!isAvailable()) {
			return false;
		}
		boolean readOnly = declaredReadOnly || hasNothingToSave();
		if (this.committed && hasCrashed()) {
			// The output of this handler may bypass the gate, and must not overtake the
			// output of earlier messages, whose changes the commit has persisted too
			releasePersisted();
		}
		if (!readOnly && output.error() != null && output.source() == Source.CALL && !this.ownershipConfirmed
				&& holdCrashReply(output)) {
			return true;
		}
		RecordedReply reply = (!readOnly && output.callId() != 0) ? encodeReply(output) : null;
		synchronized (this.cell) {
			boolean recorded = takeRecordedReply(reply);
			InstanceHandle instance = this.cell.instance();
			if (instance == null || instance.crash() != null) {
				if (!this.committed) {
					output.discardSentMessages();
				}
				// The instance has crashed and lost its state changes, so do not send a
				// successful reply. Put the reply in the gate, where onCrash() finds it
				// and fails the message
				boolean lost = instance != null && output.error() == null && !instance.isRunnable();
				if (lost) {
					this.gate.hold(output, false);
				}
				return lost;
			}
			if (instance.isRunnable()) {
				// Do not buffer the output, because a background process decides itself
				// when its state is written
				return false;
			}
			if (reply != null) {
				this.gate.calls().dropRepliesBelow(output.callId(), output.settledBelow());
				this.gate.recordCall(output.callId(), reply);
			}
			if (this.committed && !readOnly && (reply == null || recorded)) {
				this.gate.holdCommitted(output);
				return true;
			}
			boolean holding = this.gate.isHolding(readOnly);
			if (holding) {
				this.gate.hold(output, readOnly);
			}
			return holding;
		}
	}

	/**
	 * Return whether a process without state has changed neither its reminders nor its
	 * durable messages. Its reply then depends on nothing that could be lost or stale.
	 */
	private boolean hasNothingToSave() {
		synchronized (this.cell) {
			InstanceHandle instance = this.cell.instance();
			return instance != null && !instance.isStateful() && !this.committed && !this.gate.isFlushRequested()
					&& pendingMessages().isEmpty();
		}
	}

	private boolean hasCrashed() {
		synchronized (this.cell) {
			InstanceHandle instance = this.cell.instance();
			return instance != null && instance.crash() != null;
		}
	}

	private void releasePersisted() {
		List<MessageOutput> persisted;
		synchronized (this.cell) {
			persisted = this.gate.takePersisted();
		}
		persisted.forEach(MessageOutput::release);
	}

	/**
	 * Clear the reply that was recorded in a snapshot during the current call.
	 * @return whether the recorded reply has the same value as the actual reply
	 */
	private boolean takeRecordedReply(@Nullable RecordedReply actual) {
		RecordedReply recorded = this.recordedReply;
		this.recordedReply = null;
		return recorded != null && actual != null && actual.value() != null
				&& Arrays.equals(actual.value(), recorded.value());
	}

	/**
	 * Hold back the error reply of a call that has crashed the instance, until it is
	 * confirmed that the instance still owns the process. If another instance has
	 * replaced this one, the handler may have thrown only because its state was stale. A
	 * separate confirmation is needed because no state is written for such a call.
	 * @return {@code false} if the instance has not crashed, or is a background process
	 */
	private boolean holdCrashReply(MessageOutput output) {
		synchronized (this.cell) {
			InstanceHandle instance = this.cell.instance();
			if (instance == null || instance.crash() == null || instance.isRunnable()) {
				return false;
			}
			output.discardSentMessages();
			this.gate.holdCrashReply(output);
		}
		confirm().whenComplete((done, failure) -> {
			boolean held;
			synchronized (this.cell) {
				held = this.gate.takeCrashReply(output);
			}
			if (held && failure == null) {
				output.release();
			}
			else if (held) {
				output.fail(unavailable("it crashed, and the store refuses to confirm that this node owns it: "
						+ ErrorText.message(failure), output.error()));
			}
			this.cell.update(this.gate::endExplicitWrite);
		});
		return true;
	}

	private RecordedReply encodeReply(MessageOutput output) {
		Throwable error = output.error();
		if (error != null) {
			return RecordedReply.failed(error.getClass().getName(), ErrorText.of(error));
		}
		byte[] value = output.serializedValue();
		try {
			return RecordedReply
				.of((value != null) ? value : this.cell.persistenceContext().codec().encode(output.value()));
		}
		catch (RuntimeException | Error ex) {
			// The reply cannot be serialized. Record the call without it; the same
			// failure occurs when the reply is sent, and is reported to the caller then
			return RecordedReply.notKept();
		}
	}

	// Writing the state: flushes and explicit checkpoints

	@Override
	public void flush(InstanceHandle instance) {
		Throwable refusal;
		synchronized (this.cell) {
			refusal = this.gate.takeRefusal();
		}
		if (refusal != null) {
			instance.crash(refusal);
			return;
		}
		EncodedState state;
		try {
			state = instance.captureState();
			if (state != null && !isPersisted(state)) {
				instance.verifyState(state);
			}
			ProjectedState projected = projected();
			if (projected != null) {
				projected.catchUp(instance, state);
			}
		}
		catch (Throwable ex) {
			if (ex instanceof InterruptedException) {
				Thread.currentThread().interrupt();
			}
			instance.crash(new IllegalStateException("The state cannot be saved: " + ErrorText.of(ex), ex));
			return;
		}
		flush(state);
	}

	private boolean isPersisted(EncodedState state) {
		synchronized (this.cell) {
			return this.gate.isPersisted(state);
		}
	}

	private void flush(@Nullable EncodedState state) {
		Snapshot snapshot;
		boolean confirming;
		synchronized (this.cell) {
			if (this.gate.isFlushing() || this.gate.isRefused()) {
				this.gate.compare(state);
				return;
			}
			confirming = this.gate.isConfirmationDue() && isAvailable();
			List<PendingMessage> messages = pendingMessages();
			boolean changed = this.gate.beginFlush(state, this.cell.reminders())
					|| (!messages.isEmpty() && !messages.stream().allMatch(PendingMessage::isOptional));
			if (!changed) {
				settle(messages, false);
			}
			snapshot = (changed && isAvailable()) ? snapshotToWrite(state).withMessages(messages) : null;
		}
		if (snapshot == null && !confirming) {
			acknowledged(state);
			return;
		}
		((snapshot != null) ? write(snapshot) : confirm()).whenComplete((done, failure) -> {
			if (failure != null) {
				refused(failure);
				return;
			}
			if (snapshot != null) {
				onCommitted(snapshot);
			}
			acknowledged(state);
		});
	}

	private void acknowledged(@Nullable EncodedState state) {
		List<MessageOutput> released;
		synchronized (this.cell) {
			released = this.gate.acknowledge(state);
		}
		// Send the replies before ending the flush. A stop or a move waits for that end,
		// and must not complete before they are sent
		released.forEach(MessageOutput::release);
		this.cell.update(this.gate::endFlush);
	}

	/**
	 * Make the instance crash between two messages, because its state can never be
	 * written.
	 */
	private void refused(Throwable failure) {
		Throwable reason = new IllegalStateException("The state cannot be saved: " + ErrorText.message(failure),
				failure);
		this.cell.update(() -> {
			List<MessageOutput> refused = this.gate.refuse(reason);
			if (!refused.isEmpty() && refused.get(0).source() == Source.REMINDER
					&& refused.stream().skip(1).allMatch((output) -> output.source() == Source.STREAM_TASK)) {
				this.refusedReminder = new RefusedReminder(refused.get(0), reason);
			}
		});
	}

	@Override
	void checkpoint(InstanceHandle instance, CheckpointFuture result) {
		new ExplicitCheckpoint(this, instance).start(result);
	}

	@Override
	public Snapshot snapshot(@Nullable EncodedState state) {
		synchronized (this.cell) {
			return Snapshot.of(state, this.gate.calls(), this.cell.reminders()).withWork(workOf(this.cell.instance()));
		}
	}

	private WorkStatus workOf(@Nullable InstanceHandle instance) {
		return (this.stored && instance != null) ? instance.workStatus() : WorkStatus.UNKNOWN;
	}

	private Snapshot snapshotToWrite(@Nullable EncodedState state) {
		Snapshot snapshot = snapshot(state);
		this.workRecorded &= snapshot.work() == WorkStatus.PRESENT;
		return snapshot;
	}

	/**
	 * Take a snapshot whose deduplication table already lists the current call as
	 * handled. Called under the monitor of the cell.
	 * @param reply the reply to record for the call, or {@code null} if it is not known
	 * yet and the next flush has to record it
	 */
	Snapshot snapshotWithCurrentCall(@Nullable EncodedState state, @Nullable RecordedReply reply) {
		long callId = this.cell.currentCallId();
		if (callId == 0) {
			return snapshotToWrite(state);
		}
		this.recordedReply = reply;
		this.gate.requestWrite();
		this.gate.recordCall(callId, (reply != null) ? reply : RecordedReply.notKept());
		Snapshot snapshot = snapshotToWrite(state);
		// Keep the reply in the snapshot only, and clear it in the live deduplication
		// table, because it becomes valid only if the snapshot is committed
		this.gate.recordCall(callId, RecordedReply.notKept());
		return snapshot;
	}

	CompletionStage<Void> write(Snapshot snapshot) {
		return request((writer) -> writer.write(this.cell.id(), this::assignment, snapshot));
	}

	private CompletionStage<Void> confirm() {
		return request((writer) -> writer.confirm(this.cell.id(), this::assignment));
	}

	private CompletionStage<Void> request(Function<StateWriter, CompletionStage<Void>> request) {
		try {
			return request.apply(this.cell.stateWriter());
		}
		catch (RuntimeException | Error ex) {
			return CompletableFuture.failedStage(ex);
		}
	}

	private boolean isAvailable() {
		return this.cell.stateWriter().isAvailable();
	}

	/**
	 * Return the assignment for a write. A {@code STORE} process uses the epoch with
	 * which it was activated on this node, because the store does not learn of later
	 * epochs.
	 */
	@Nullable Assignment assignment() {
		return this.cell.assignmentForWrites(this.stored);
	}

	/**
	 * Block until no write is in flight.
	 * @return {@code false} after a timeout or an interrupt
	 */
	boolean awaitWrites() {
		// Count this wait as a request to a hub, so that the WorkerPool adds a thread
		// while this one is blocked
		Worker.Requests request = Worker.request();
		HubScheduler scheduler = this.cell.persistenceContext().scheduler();
		long deadline = scheduler.nanoTime() + WRITE_TIMEOUT.toNanos();
		try {
			synchronized (this.cell) {
				long remaining = WRITE_TIMEOUT.toMillis();
				// Do not wait once a stop has been requested: if another instance has
				// replaced this one, its write never completes
				while (this.gate.isWriting() && !this.cell.isEnding() && remaining > 0) {
					this.cell.wait(Math.min(remaining, POLL_MILLIS));
					remaining = (deadline - scheduler.nanoTime()) / 1_000_000;
				}
				return !this.gate.isWriting();
			}
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			return false;
		}
		finally {
			if (request != null) {
				request.completed();
			}
		}
	}

	// Durable messages and transactions

	@Override
	public TransactionResult takeTransactionResult(boolean redelivered, boolean failed, boolean asynchronous) {
		StoreCommits current = this.commits;
		TransactionResult result = (current != null) ? current.takeResult(redelivered, failed, asynchronous)
				: TransactionResult.NONE;
		this.committed = result == TransactionResult.COMMITTED;
		return result;
	}

	@Override
	public @Nullable StoreCommits storeCommits() {
		if (this.stored && this.commits == null) {
			synchronized (this.cell) {
				this.commits = Objects.requireNonNullElseGet(this.commits, () -> new StoreCommits(this));
			}
		}
		return this.commits;
	}

	@Override
	public ProcessRequests requests() {
		return this.requests;
	}

	ProcessRequests requestsForChange() {
		if (this.requests == ProcessRequests.NONE) {
			this.requests = new ProcessRequests(TakenRequests.NONE);
		}
		return this.requests;
	}

	@Override
	public void loadRequests(TakenRequests taken) {
		this.requests = taken.isEmpty() ? ProcessRequests.NONE : new ProcessRequests(taken);
	}

	@Override
	public @Nullable ProjectedState projected() {
		StoreCommits current = (this.cell.projection() != null) ? storeCommits() : null;
		return (current != null) ? current.projected() : null;
	}

	@Override
	List<PendingMessage> pendingMessages() {
		StoreCommits current = this.commits;
		return (current != null) ? current.pending() : List.of();
	}

	private void onCommitted(Snapshot snapshot) {
		onSaved(snapshot);
		settle(snapshot.messages(), true);
	}

	void onCheckpointCommitted(Snapshot snapshot) {
		onCommitted(snapshot);
		StoreCommits current = this.commits;
		if (current != null) {
			current.onCheckpointPersisted(snapshot);
		}
	}

	private void settle(List<PendingMessage> messages, boolean committed) {
		StoreCommits current = this.commits;
		if (current != null && !messages.isEmpty()) {
			current.settle(messages, committed);
		}
	}

	// Reminders

	@Override
	public void onRemindersChanged() {
		this.gate.requestWrite();
	}

	@Override
	public boolean onWorkAdded(InstanceHandle instance) {
		if (this.workRecorded || workOf(instance) != WorkStatus.PRESENT) {
			return false;
		}
		this.workRecorded = true;
		this.gate.requestWrite();
		return true;
	}

	@Override
	public void onReminderFailed(String name, @Nullable Reminder next) {
		// Override the persisted reminder. Otherwise a restart would restore the old due
		// time and fire the reminder immediately
		this.gate.replaceReminder(name, next);
	}

	@Override
	public boolean hasUnsavedRetry() {
		boolean refused = this.refusedReminder != null && this.gate.isPersistedByCheckpoint();
		return (refused || this.gate.hasUnsavedRetry()) && isAvailable();
	}

	@Override
	public void saveRetry() {
		Snapshot snapshot;
		long sequence;
		releasePersisted();
		synchronized (this.cell) {
			retryRefusedReminder();
			if (!this.gate.hasUnsavedRetry()) {
				return;
			}
			snapshot = this.gate.beginRetryWrite();
			sequence = this.gate.lastSequence();
		}
		write(snapshot).whenComplete((done, failure) -> this.cell.update(() -> {
			if (failure == null) {
				this.gate.persisted(sequence, snapshot.state(), snapshot.reminders());
			}
			this.gate.endExplicitWrite();
		}));
	}

	// Callbacks for an instance that crashes, stops or moves

	@Override
	public void onLoopCompleted() {
		this.gate.requestFlush();
	}

	@Override
	public void onCrash(InstanceHandle instance) {
		List<MessageOutput> persisted;
		List<MessageOutput> lost;
		boolean checkpointed;
		synchronized (this.cell) {
			persisted = this.gate.takePersisted();
			retryRefusedReminder();
			checkpointed = this.gate.isPersistedByCheckpoint();
			lost = this.gate.takeUnflushed();
		}
		persisted.forEach(MessageOutput::release);
		settle(pendingMessages(), false);
		Throwable crash = Objects.requireNonNull(instance.crash());
		if (!instance.hasCrashedOverMessage()) {
			// Count a failed attempt for the durable messages whose changes are lost,
			// because they may crash the next instance too
			countFailedAttempts(lost, crash);
		}
		for (MessageOutput output : lost) {
			// Only the first lost message can have taken the checkpoint, which includes
			// all earlier messages. The duplicate of a persisted call stays recorded
			boolean maybeSaved = (checkpointed && output == lost.get(0)) || findReply(output.callId(), true) != null;
			String reason = maybeSaved
					? "it crashed before the reply was sent, but changes made by the call may have been saved: "
					: "it crashed before its state was saved, so the changes made by the message are lost: ";
			String text = reason + ErrorText.of(crash);
			// Of several messages, any one may have made the state unwritable, so that a
			// retry of the others can succeed
			boolean atFault = lost.size() == 1 && !maybeSaved && !instance.hasCrashedOverMessage();
			output.fail(atFault ? this.cell.persistenceContext().saveFailed(this.cell.id(), text, crash)
					: unavailable(text, crash));
		}
	}

	/**
	 * Count a failed attempt for the reminder whose flush was refused, which would
	 * otherwise fire immediately and produce the same unwritable state in the next
	 * instance. If a later checkpoint has persisted the changes of the reminder, its
	 * output has left the gate, and a retry would apply them twice.
	 */
	private void retryRefusedReminder() {
		RefusedReminder refused = this.refusedReminder;
		this.refusedReminder = null;
		if (refused != null && this.gate.buffered().contains(refused.output())) {
			refused.output().countFailedAttempt(refused.reason());
		}
	}

	@Override
	public @Nullable Snapshot captureForRestart(InstanceHandle instance) {
		return null;
	}

	@Override
	public Snapshot stateAfterCrash() {
		return this.gate.restart();
	}

	@Override
	public boolean needsHandover() {
		return !this.stored || !isAvailable() || !this.cell.stateWriter().isTransactionSufficient();
	}

	@Override
	public Snapshot stateForHandover(Snapshot pending) {
		return pending;
	}

	@Override
	public boolean retainsStateWhenDisplaced(boolean crashed) {
		return !this.stored && !crashed;
	}

	@Override
	public void onStop(boolean regular) {
		List<MessageOutput> buffered;
		synchronized (this.cell) {
			buffered = this.gate.takeAll();
		}
		List<PendingMessage> messages = pendingMessages();
		settle(messages, false);
		// A process that has ended permanently no longer needs its state, so send the
		// buffered replies without a write. Do not if durable messages were just
		// discarded, because a reply would imply that they were committed
		if (regular && messages.stream().allMatch(PendingMessage::isJournalEntry)) {
			buffered.forEach(MessageOutput::release);
			return;
		}
		if (regular) {
			// Count a failed attempt for each durable message. Otherwise a message whose
			// handler stops the process would be redelivered, and start the process
			// again, forever
			countFailedAttempts(buffered, unavailable(
					"it was stopped before its state was saved; a handler ends its own process with ProcessContext.stop",
					null));
		}
		this.cell.retryElsewhere(buffered.stream().filter((output) -> output.callId() != 0).toList());
		String reason = "it has stopped here, and it is not known whether its last state was saved";
		buffered.stream()
			.filter((output) -> output.callId() == 0)
			.forEach((output) -> output.fail(unavailable(reason, null)));
	}

	private static void countFailedAttempts(List<MessageOutput> outputs, Throwable cause) {
		outputs.stream()
			.filter((output) -> output.source() == Source.DURABLE_MESSAGE)
			.forEach((output) -> output.countFailedAttempt(cause));
	}

	private ProcessUnavailableException unavailable(String reason, @Nullable Throwable cause) {
		return this.cell.persistenceContext().unavailable(this.cell.id(), reason, cause);
	}

	// Methods that mostly delegate to the OutputGate

	@Override
	public void onSnapshotLost(boolean up) {
		if (up) {
			this.gate.requestWrite();
		}
	}

	@Override
	public boolean isDiscardingChanges() {
		return this.gate.isRefused() || hasCrashed();
	}

	@Override
	public boolean isFlushDue() {
		return this.gate.isSerializationDue();
	}

	@Override
	public boolean isFlushing() {
		return this.gate.isFlushing();
	}

	@Override
	public boolean isWriting() {
		return this.gate.isWriting();
	}

	@Override
	public boolean hasUnflushedChanges() {
		return this.gate.isFlushRequested();
	}

	@Override
	public boolean gatesOutput() {
		return true;
	}

	@Override
	public int bufferedOutput() {
		return this.gate.size();
	}

	@Override
	public boolean canPassivate() {
		return this.gate.size() == 0 && (this.stored || super.canPassivate());
	}

	private record RefusedReminder(MessageOutput output, Throwable reason) {

	}

}
