/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor.persistence;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

import org.jspecify.annotations.Nullable;

import io.processhub.state.CallDeduplicationTable;
import io.processhub.state.CallDeduplicationTable.RecordedReply;
import io.processhub.state.EncodedState;
import io.processhub.state.Reminder;
import io.processhub.state.Reminders;
import io.processhub.state.Snapshot;

/**
 * Buffers the output of a process (replies, acknowledgements and sent messages) until a
 * flush has succeeded. A flush persists the state that the output depends on or, if the
 * state is unchanged, confirms that the instance still owns the process. The process
 * continues to handle messages meanwhile, and at most one flush is in flight. Guarded by
 * the monitor of the cell.
 */
final class OutputGate {

	/**
	 * The number of buffered replies, acknowledgements and sent messages at which the
	 * process stops handling messages.
	 */
	static final int CAPACITY = 1000;

	/**
	 * The output that waits for the next flush.
	 */
	private List<MessageOutput> unflushed = new ArrayList<>(1);

	/**
	 * The output that waits for the flush in flight.
	 */
	private List<MessageOutput> flushing = new ArrayList<>(1);

	/**
	 * The replies to calls whose exception has crashed the instance. They are sent once
	 * it is confirmed that the instance still owned the process.
	 */
	private final List<MessageOutput> crashReplies = new ArrayList<>(0);

	/**
	 * The number of sent messages in the buffered output.
	 */
	private int sentMessages;

	/**
	 * The size of the buffered output and of the snapshot in flight.
	 */
	private long bytes;

	private int snapshotSize;

	/**
	 * Whether the cell has terminated. A handler that did not stop in time may still
	 * produce output afterwards, which must not be charged to the memory budget.
	 */
	private boolean closed;

	private final CellHandle cell;

	/**
	 * Marks how much of the buffered output can be released even after a crash: an
	 * explicit checkpoint has persisted the changes of all messages up to and including
	 * this one.
	 */
	private @Nullable MessageOutput lastPersistedOutput;

	/**
	 * Whether the next flush must confirm that the instance still owns the process, even
	 * if it has nothing to write. Set when a handler that is not read-only replies to a
	 * call or sends a message.
	 */
	private boolean confirmationDue;

	/**
	 * Whether the state has equaled {@link #persisted} each time it was serialized since
	 * the current flush began. Once it has differed, {@link #compare} is no longer
	 * needed.
	 */
	private boolean unchanged;

	private CallDeduplicationTable calls = new CallDeduplicationTable();

	private final UnpersistedCalls unpersistedCalls = new UnpersistedCalls();

	private @Nullable EncodedState persisted;

	/**
	 * Whether {@link #persisted} is known to survive the loss of this node.
	 */
	private boolean persistedKnown;

	private boolean persistedByCheckpoint;

	/**
	 * Whether the crashed instance must not write its {@linkplain #hasUnsavedRetry()
	 * retry}, because it has already tried to, or because the store may have a newer
	 * state.
	 */
	private boolean retryBarred;

	private final PersistedReminders persistedReminders = new PersistedReminders();

	private Reminders flushingReminders = Reminders.NONE;

	/**
	 * Whether the next instance starts from the persisted state.
	 */
	private boolean restarting;

	private boolean flushRequested;

	/**
	 * Whether the next flush writes even a state that equals the persisted one.
	 */
	private boolean writeRequested;

	/**
	 * The value of {@link #lastSequence} when {@link #writeRequested} was set. Only a
	 * snapshot with a higher number satisfies that request.
	 */
	private long writeRequestSequence;

	/**
	 * The number of messages that may have changed the state since it was last
	 * serialized. If there are two or more, the state is written even if it equals the
	 * persisted one. Their changes may have cancelled each other out, and the calls must
	 * still be recorded in the deduplication table.
	 */
	private int changes;

	private long lastSequence;

	private long flushingSequence;

	private long persistedSequence;

	/**
	 * The sequence number of the last explicit checkpoint outside a transaction.
	 */
	private long checkpointSequence;

	private boolean flushInFlight;

	/**
	 * Whether the flush in flight has been acknowledged and its output is being released.
	 */
	private boolean flushAcknowledged;

	/**
	 * The number of requests in flight outside a flush: explicit checkpoints, and the
	 * ownership confirmations for {@link #crashReplies}.
	 */
	private int explicitWritesInFlight;

	/**
	 * The reason why the last flush has failed permanently. It is kept until the cell
	 * attempts its next flush, which crashes the instance with this cause.
	 */
	private @Nullable Throwable refusal;

	OutputGate(CellHandle cell) {
		this.cell = cell;
	}

	/**
	 * Initialize the gate from the snapshot that a new instance starts with.
	 * @param stored whether the snapshot was read from the store, which still has it
	 */
	void begin(Snapshot snapshot, boolean stored) {
		this.calls = snapshot.deduplicationTable();
		this.persisted = snapshot.state();
		this.persistedKnown = stored || (this.persistedKnown && this.restarting);
		this.retryBarred = false;
		this.persistedByCheckpoint = false;
		this.restarting = false;
		// A state that was just handed over by another node is not persisted anywhere
		// yet, so flush it. Skip the flush if the snapshot is empty or known to be
		// persisted
		this.flushRequested = this.writeRequested
				|| ((snapshot.state() != null || !snapshot.reminders().isEmpty()) && !this.persistedKnown);
		this.persistedReminders.begin(snapshot.reminders());
	}

	CallDeduplicationTable calls() {
		return this.calls;
	}

	/**
	 * Record a call in the deduplication table. A crash undoes this change unless a later
	 * snapshot has been persisted.
	 */
	void recordCall(long callId, RecordedReply reply) {
		this.unpersistedCalls.add(callId, this.calls.find(callId, false), this.lastSequence);
		this.calls.add(callId, reply, size());
	}

	boolean addMerge(long id) {
		boolean added = this.calls.addMerge(id);
		if (added) {
			this.unpersistedCalls.add(id, null, this.lastSequence);
		}
		return added;
	}

	// Buffering and removing the output of handlers

	/**
	 * Return the number of buffered replies, acknowledgements and sent messages.
	 */
	int size() {
		return this.unflushed.size() + this.flushing.size() + this.crashReplies.size() + this.sentMessages;
	}

	/**
	 * Return whether no further message may be handled until the flush has ended.
	 */
	boolean isFull() {
		return size() >= CAPACITY || (size() > 0
				&& !this.cell.persistenceContext().memory().admitsCall(this.bytes - this.snapshotSize, 1));
	}

	private void resize(long change) {
		long after = this.closed ? 0 : this.bytes + change;
		this.cell.persistenceContext().memory().resize(this.bytes, after);
		this.bytes = after;
	}

	private void snapshotInFlight(int size) {
		resize(size - this.snapshotSize);
		this.snapshotSize = size;
	}

	/**
	 * Return whether a crash would now lose the changes of the last handled message,
	 * because they have not been flushed. A durable message is not at risk, because it
	 * would be redelivered.
	 */
	boolean isLastAtRisk() {
		MessageOutput last = last(this.unflushed);
		return last != null && last.source() != MessageOutput.Source.DURABLE_MESSAGE;
	}

	@Nullable MessageOutput lastBuffered() {
		return last(this.unflushed.isEmpty() ? this.flushing : this.unflushed);
	}

	private static @Nullable MessageOutput last(List<MessageOutput> outputs) {
		return outputs.isEmpty() ? null : outputs.getLast();
	}

	List<MessageOutput> buffered() {
		List<MessageOutput> buffered = new ArrayList<>(this.flushing);
		buffered.addAll(this.unflushed);
		return buffered;
	}

	/**
	 * Record that an explicit checkpoint has persisted the changes of all buffered
	 * messages, up to and including the one with the given output.
	 */
	void markPersisted(@Nullable MessageOutput last) {
		List<MessageOutput> buffered = buffered();
		if (buffered.indexOf(last) > buffered.indexOf(this.lastPersistedOutput)) {
			this.lastPersistedOutput = last;
		}
	}

	/**
	 * Remove and return the output that can be released despite a crash, because an
	 * explicit checkpoint has {@linkplain #markPersisted persisted} its changes.
	 */
	List<MessageOutput> takePersisted() {
		List<MessageOutput> head = this.unflushed.subList(0, this.unflushed.indexOf(this.lastPersistedOutput) + 1);
		List<MessageOutput> persisted = List.copyOf(head);
		head.clear();
		this.lastPersistedOutput = null;
		return taken(persisted);
	}

	/**
	 * Return whether the output of a handler must be buffered. The output of a read-only
	 * handler is buffered only while earlier changes wait for a flush.
	 */
	boolean isHolding(boolean readOnly) {
		return !readOnly || this.flushRequested || (this.flushInFlight && !this.flushAcknowledged);
	}

	/**
	 * Buffer output that {@linkplain #isHolding has to wait}.
	 */
	void hold(MessageOutput output, boolean readOnly) {
		if (!readOnly) {
			this.flushRequested = true;
			this.changes++;
			this.confirmationDue |= output.source() == MessageOutput.Source.CALL || output.sentMessages() > 0;
		}
		this.sentMessages += output.sentMessages();
		resize(output.size());
		(this.flushRequested ? this.unflushed : this.flushing).add(output);
	}

	/**
	 * Buffer the output of a handler whose transaction has already committed the state
	 * and the reply. That commit has persisted the changes of all earlier messages, and
	 * has confirmed that the instance owns the process. The next flush therefore accesses
	 * the store only if something has changed since the commit.
	 */
	void holdCommitted(MessageOutput output) {
		this.writeRequested &= this.writeRequestSequence >= this.persistedSequence;
		this.changes = 0;
		hold(output, false);
		this.confirmationDue = false;
	}

	/**
	 * Buffer the reply to a call whose exception has crashed the instance. The restart is
	 * delayed until {@link #endExplicitWrite()} is called.
	 */
	void holdCrashReply(MessageOutput output) {
		this.crashReplies.add(output);
		resize(output.size());
		this.explicitWritesInFlight++;
	}

	/**
	 * Remove a reply that {@link #holdCrashReply} has buffered.
	 * @return {@code false} if the reply was already removed because the cell has
	 * terminated
	 */
	boolean takeCrashReply(MessageOutput output) {
		boolean held = this.crashReplies.remove(output);
		resize(held ? -output.size() : 0);
		return held;
	}

	/**
	 * Remove and return the output whose changes are lost because the instance has
	 * crashed.
	 */
	List<MessageOutput> takeUnflushed() {
		List<MessageOutput> lost = taken(this.unflushed);
		this.unflushed = new ArrayList<>(1);
		this.flushRequested = false;
		this.confirmationDue = false;
		this.refusal = null;
		this.unpersistedCalls.undo(this.calls);
		return lost;
	}

	List<MessageOutput> takeAll() {
		this.closed = true;
		List<MessageOutput> all = buffered();
		all.addAll(this.crashReplies);
		this.crashReplies.clear();
		this.flushing = new ArrayList<>(1);
		this.unflushed = new ArrayList<>(1);
		this.flushRequested = false;
		snapshotInFlight(0);
		return taken(all);
	}

	private List<MessageOutput> taken(List<MessageOutput> outputs) {
		for (MessageOutput output : outputs) {
			this.sentMessages -= output.sentMessages();
			resize(-output.size());
		}
		return outputs;
	}

	// Requesting, beginning and completing a flush

	void requestFlush() {
		this.flushRequested = true;
	}

	/**
	 * Request a flush that writes the state even if it is unchanged.
	 */
	void requestWrite() {
		this.flushRequested = true;
		requestWriteInNextFlush();
	}

	private void requestWriteInNextFlush() {
		this.writeRequested = true;
		this.writeRequestSequence = this.lastSequence;
	}

	boolean isFlushRequested() {
		return this.flushRequested;
	}

	boolean isFlushing() {
		return this.flushInFlight;
	}

	/**
	 * Return whether the state must be serialized before the next message is handled.
	 * Usually that begins a flush. If a flush is already in flight, the state is only
	 * {@linkplain #compare compared} with the persisted one.
	 */
	boolean isSerializationDue() {
		return this.flushRequested && (!this.flushInFlight || (this.unchanged && this.changes == 1));
	}

	/**
	 * Check whether the last message has left the state equal to the persisted one, and
	 * if so, do not count that message as a change. Otherwise several messages that only
	 * read the state during a flush would count as several {@link #changes}, and would
	 * cause a needless write.
	 */
	void compare(@Nullable EncodedState state) {
		this.unchanged = isPersisted(state);
		if (this.unchanged) {
			this.changes = 0;
		}
	}

	/**
	 * Return whether writing a state can be skipped, because it equals the persisted
	 * state and nothing else requires a write.
	 */
	boolean isPersisted(@Nullable EncodedState state) {
		return !this.writeRequested && this.changes <= 1 && equalsPersisted(state);
	}

	private boolean equalsPersisted(@Nullable EncodedState state) {
		// A checkpoint in flight is about to overwrite the persisted state
		return this.persistedKnown && this.checkpointSequence <= this.persistedSequence
				&& Objects.equals(this.persisted, state);
	}

	/**
	 * Return whether the next flush must confirm that the instance still owns the
	 * process, in case it has nothing to write.
	 */
	boolean isConfirmationDue() {
		return this.confirmationDue;
	}

	/**
	 * Begin a flush, which {@link #acknowledge} or {@link #refuse} ends.
	 * @return whether the state or the reminders have to be written
	 */
	boolean beginFlush(@Nullable EncodedState state, Reminders reminders) {
		List<MessageOutput> empty = this.flushing;
		this.flushing = this.unflushed;
		this.unflushed = empty;
		this.flushRequested = false;
		this.flushInFlight = true;
		boolean same = isPersisted(state) && this.persistedReminders.get() == reminders;
		this.unchanged = equalsPersisted(state);
		this.confirmationDue = false;
		this.flushingReminders = reminders;
		this.writeRequested = false;
		this.changes = 0;
		this.flushingSequence = nextSequence();
		snapshotInFlight((!same && state != null) ? state.bytes().length : 0);
		return !same;
	}

	/**
	 * Record that the flush has succeeded. The caller releases the output and then calls
	 * {@link #endFlush()}.
	 * @return the output to release
	 */
	List<MessageOutput> acknowledge(@Nullable EncodedState state) {
		persisted(this.flushingSequence, state, this.flushingReminders);
		this.flushAcknowledged = true;
		if (this.flushing.contains(this.lastPersistedOutput)) {
			this.lastPersistedOutput = null;
		}
		List<MessageOutput> released = taken(this.flushing);
		this.flushing = new ArrayList<>(1);
		return released;
	}

	void endFlush() {
		snapshotInFlight(0);
		this.flushInFlight = false;
		this.flushAcknowledged = false;
	}

	/**
	 * Record that the flush has failed permanently. Its output stays buffered with the
	 * later output, and all of it fails when the instance crashes.
	 * @return the output of the flush
	 */
	List<MessageOutput> refuse(Throwable reason) {
		List<MessageOutput> refused = this.flushing;
		this.flushing = new ArrayList<>(1);
		this.unflushed.addAll(0, refused);
		this.refusal = reason;
		this.flushRequested = true;
		endFlush();
		return refused;
	}

	/**
	 * Return whether the instance is about to crash because a flush has failed
	 * permanently.
	 */
	boolean isRefused() {
		return this.refusal != null;
	}

	@Nullable Throwable takeRefusal() {
		Throwable reason = this.refusal;
		this.refusal = null;
		return reason;
	}

	// Explicit checkpoints

	void beginExplicitWrite(long sequence) {
		this.checkpointSequence = sequence;
		this.explicitWritesInFlight++;
	}

	void endExplicitWrite() {
		this.explicitWritesInFlight--;
	}

	/**
	 * Return whether a flush, an explicit checkpoint or an ownership confirmation is in
	 * flight.
	 */
	boolean isWriting() {
		return this.flushInFlight || this.explicitWritesInFlight > 0;
	}

	/**
	 * Return the sequence number for a snapshot that has just been taken.
	 */
	long nextSequence() {
		return ++this.lastSequence;
	}

	long lastSequence() {
		return this.lastSequence;
	}

	boolean isLatest(long sequence) {
		return sequence == this.lastSequence;
	}

	/**
	 * Return whether the persisted snapshot is an explicit checkpoint of the current
	 * instance. Unlike a flush, a checkpoint can include only a part of the changes of a
	 * message.
	 */
	boolean isPersistedByCheckpoint() {
		return this.persistedByCheckpoint;
	}

	/**
	 * Record a snapshot as the persisted one, unless a later snapshot has already been
	 * persisted.
	 */
	void persisted(long sequence, @Nullable EncodedState state, Reminders reminders) {
		if (sequence > this.persistedSequence) {
			this.persistedSequence = sequence;
			this.persisted = state;
			this.persistedReminders.saved(sequence, reminders);
			this.unpersistedCalls.onPersisted(sequence);
			this.persistedByCheckpoint = sequence != this.flushingSequence;
			this.persistedKnown = true;
		}
	}

	// The snapshot from which a crashed process restarts

	/**
	 * Return the snapshot that the next instance starts from.
	 */
	Snapshot restart() {
		this.restarting = true;
		return Snapshot.of(this.persisted, this.calls, this.persistedReminders.get());
	}

	/**
	 * Set the reminder that the next instance starts with after a crash, overriding the
	 * version in the snapshots that have been persisted or are being written.
	 */
	void replaceReminder(String name, @Nullable Reminder reminder) {
		this.persistedReminders.replace(name, reminder, this.lastSequence);
		requestWriteInNextFlush();
	}

	/**
	 * Return whether a checkpoint has persisted the delivery of a reminder whose retry
	 * exists only in memory.
	 */
	boolean hasUnsavedRetry() {
		return !this.retryBarred && this.persistedByCheckpoint && this.persistedReminders.hasOverrides();
	}

	/**
	 * Record that the store may have a newer state than the persisted one.
	 */
	void onUnknownOutcome() {
		this.retryBarred = true;
	}

	/**
	 * Begin the explicit write of the {@linkplain #hasUnsavedRetry() retry} for a crashed
	 * instance. The write has the {@linkplain #lastSequence() last sequence number}.
	 * @return the snapshot to write, which is the one that the next instance starts from
	 */
	Snapshot beginRetryWrite() {
		this.retryBarred = true;
		this.unpersistedCalls.undo(this.calls);
		beginExplicitWrite(nextSequence());
		return Snapshot.of(this.persisted, this.calls, this.persistedReminders.get());
	}

}
