/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

import org.jspecify.annotations.Nullable;

import io.processhub.supervisor.state.Checkpoint;
import io.processhub.supervisor.state.HandledCalls;
import io.processhub.supervisor.state.Reminder;
import io.processhub.supervisor.state.Reminders;
import io.processhub.supervisor.state.SafeReminders;

/**
 * Buffers the replies of a process until the state that they depend on has been persisted
 * or, if the state is unchanged, until the instance is confirmed to still own the
 * process. The process continues to handle messages meanwhile. Guarded by the monitor of
 * the cell.
 */
final class Gate {

	/**
	 * How many answers may wait before the process handles no more messages.
	 */
	static final int CAPACITY = 1000;

	/**
	 * Those that rest on a state that has not been serialized yet.
	 */
	private List<Outcome> unsaved = new ArrayList<>(1);

	/**
	 * Those that rest on the state that is being saved.
	 */
	private List<Outcome> saving = new ArrayList<>(1);

	/**
	 * Exceptions that have crashed the instance, and that are sent as replies once its
	 * ownership is confirmed.
	 */
	private final List<Outcome> crashReplies = new ArrayList<>(0);

	/**
	 * Whether {@link #unsaved} has output of a handler that is not read-only.
	 */
	private boolean confirmationDue;

	/**
	 * Whether the state has been equal to the persisted one whenever it was serialized
	 * since the round in flight began.
	 */
	private boolean unchanged;

	private HandledCalls calls = new HandledCalls();

	private byte @Nullable [] safe;

	private boolean safeKnown;

	private final SafeReminders safeReminders = new SafeReminders();

	/**
	 * Those of the state that is being saved.
	 */
	private Reminders savingReminders = Reminders.NONE;

	/**
	 * Whether the next instance begins with the state that is safe.
	 */
	private boolean restarting;

	private boolean changed;

	/**
	 * Whether even a state that is known to be safe is saved.
	 */
	private boolean forced;

	/**
	 * How many messages may have changed the state since it was serialized. Two may have
	 * cancelled each other out, which is no reason to forget them.
	 */
	private int changes;

	/**
	 * How often the state was serialized to be saved.
	 */
	private long serialized;

	/**
	 * Which of these states is being saved.
	 */
	private long savingNumber;

	/**
	 * Which of these states is safe.
	 */
	private long safeNumber;

	private boolean underWay;

	/**
	 * Whether the state that is being saved is safe, and its answers are going out.
	 */
	private boolean landed;

	/**
	 * How many states are being saved that the process has asked for.
	 */
	private int beside;

	/**
	 * Why the last state cannot be saved, until the instance crashes over it.
	 */
	private @Nullable Throwable refusal;

	/**
	 * Begin with the state of a new instance.
	 * @param state what it begins with
	 * @param reminders the reminders that are part of it
	 * @param stored whether the state is from a store, and still there
	 */
	void begin(Checkpoint state, Reminders reminders, boolean stored) {
		this.calls = HandledCalls.of(state.calls());
		this.safe = state.state();
		this.safeKnown = stored || (this.safeKnown && this.restarting);
		this.restarting = false;
		// If it has just moved, it is in no safe place yet
		this.changed = this.forced || ((state.state() != null || !reminders.isEmpty()) && !this.safeKnown);
		this.safeReminders.begin(reminders);
	}

	HandledCalls calls() {
		return this.calls;
	}

	/**
	 * Return how many answers wait.
	 */
	int size() {
		return this.unsaved.size() + this.saving.size() + this.crashReplies.size();
	}

	/**
	 * Return whether the last message that was handled would be lost with the instance. A
	 * durable one would come again.
	 */
	boolean isLastAtRisk() {
		return !this.unsaved.isEmpty()
				&& !(this.unsaved.get(this.unsaved.size() - 1).envelope() instanceof DurableDelivery);
	}

	boolean isFull() {
		return size() >= CAPACITY;
	}

	/**
	 * Return whether a state is being saved.
	 */
	boolean isUnderWay() {
		return this.underWay;
	}

	/**
	 * Return whether anything is being saved.
	 */
	boolean isSaving() {
		return this.underWay || this.beside > 0;
	}

	void beside(int more) {
		this.beside += more;
	}

	/**
	 * Return whether the state may have changed since it was serialized.
	 */
	boolean isChanged() {
		return this.changed;
	}

	/**
	 * Return whether the state has to be serialized before the next message is handled:
	 * to begin a round, or to {@linkplain #compare compare} it during one.
	 */
	boolean isSerializationDue() {
		return this.changed && (!this.underWay || (this.unchanged && this.changes == 1));
	}

	/**
	 * Check whether the last message has left the state as it was persisted. Without this
	 * check, reads that accumulate during a round would look like changes that cancel
	 * each other out, and the state would be rewritten for them.
	 * @param state the serialized state
	 */
	void compare(byte @Nullable [] state) {
		this.unchanged = isSafe(state);
		if (this.unchanged) {
			this.changes = 0;
		}
	}

	/**
	 * Return whether the next round has to confirm the ownership if it saves nothing.
	 */
	boolean isConfirmationDue() {
		return this.confirmationDue;
	}

	/**
	 * Buffer an exception that has crashed the instance. The restart waits for it.
	 */
	void holdCrashReply(Outcome outcome) {
		this.crashReplies.add(outcome);
		this.beside++;
	}

	/**
	 * Remove a reply that {@link #holdCrashReply} has buffered.
	 * @return {@code false} if it was taken when the cell ended
	 */
	boolean takeCrashReply(Outcome outcome) {
		return this.crashReplies.removeIf((held) -> held == outcome);
	}

	/**
	 * Note that there is something to save besides the state.
	 */
	void touch() {
		this.changed = true;
	}

	/**
	 * Save the state again, even if it has not changed.
	 */
	void saveAgain() {
		this.changed = true;
		this.forced = true;
	}

	/**
	 * Hold back what has come of a message.
	 * @param outcomes the outcomes, which {@linkplain #isHolding have to wait}
	 * @param readOnly whether the handler has changed nothing
	 */
	void hold(List<Outcome> outcomes, boolean readOnly) {
		this.changed |= !readOnly;
		this.changes += readOnly ? 0 : 1;
		this.confirmationDue |= !readOnly && outcomes.stream().anyMatch(Outcome::isOutput);
		(this.changed ? this.unsaved : this.saving).addAll(outcomes);
	}

	/**
	 * Return whether an outcome has to wait, because what it rests on is not safe.
	 * @param readOnly whether the handler has changed nothing
	 */
	boolean isHolding(boolean readOnly) {
		return !readOnly || this.changed || (this.underWay && !this.landed);
	}

	/**
	 * Begin to save a state.
	 * @param state the serialized state
	 * @return {@code false} if it is safe already, and {@link #end} is to be called
	 */
	boolean save(byte @Nullable [] state, Reminders reminders) {
		List<Outcome> next = this.saving;
		this.saving = this.unsaved;
		this.unsaved = next;
		this.changed = false;
		this.underWay = true;
		boolean same = isSafe(state) && this.safeReminders.get() == reminders;
		this.unchanged = this.safeKnown && Arrays.equals(this.safe, state);
		this.confirmationDue = false;
		this.savingReminders = reminders;
		this.forced = false;
		this.changes = 0;
		this.savingNumber = next();
		return !same;
	}

	/**
	 * Return whether a state need not be saved.
	 * @param state the serialized state
	 */
	boolean isSafe(byte @Nullable [] state) {
		return this.safeKnown && !this.forced && this.changes <= 1 && Arrays.equals(this.safe, state);
	}

	/**
	 * Note that a state is safe.
	 * @param state the serialized state
	 * @return what may go out now
	 */
	List<Outcome> end(byte @Nullable [] state) {
		saved(this.savingNumber, state, this.savingReminders);
		this.landed = true;
		List<Outcome> free = this.saving;
		this.saving = new ArrayList<>(1);
		return free;
	}

	/**
	 * Return the number of a state that was serialized now, to be saved on its own.
	 */
	long next() {
		return ++this.serialized;
	}

	/**
	 * Return whether no other state was serialized to be saved after one.
	 */
	boolean isLast(long number) {
		return number == this.serialized;
	}

	/**
	 * Note that a state is safe, unless a later one is.
	 * @param state the serialized state
	 * @param reminders the reminders that were saved with it
	 */
	void saved(long number, byte @Nullable [] state, Reminders reminders) {
		if (number > this.safeNumber) {
			this.safeNumber = number;
			this.safe = state;
			this.safeReminders.saved(number, reminders);
			this.safeKnown = true;
		}
	}

	/**
	 * Note that the state that is being saved never will be. What rests on it is lost
	 * with the instance, like what has come since.
	 * @param why the reason
	 * @return what rests on it
	 */
	List<Outcome> refuse(Throwable why) {
		List<Outcome> resting = this.saving;
		this.saving = new ArrayList<>(1);
		this.unsaved.addAll(0, resting);
		this.refusal = why;
		this.changed = true;
		open();
		return resting;
	}

	/**
	 * Return whether the instance is about to crash over a state that cannot be saved.
	 */
	boolean isRefused() {
		return this.refusal != null;
	}

	/**
	 * Return why the state cannot be saved, once.
	 */
	@Nullable Throwable takeRefusal() {
		Throwable why = this.refusal;
		this.refusal = null;
		return why;
	}

	/**
	 * Let the next state be saved.
	 */
	void open() {
		this.underWay = false;
		this.landed = false;
	}

	/**
	 * Return what a new instance begins with after a crash.
	 */
	Checkpoint restart() {
		this.restarting = true;
		return Checkpoint.of(this.safe, this.calls, this.safeReminders.get());
	}

	/**
	 * Begin with another reminder after a crash than the one that is safe, or that is
	 * being saved.
	 */
	void replaceReminder(String name, @Nullable Reminder reminder) {
		this.safeReminders.replace(name, reminder, this.serialized);
		this.forced = true;
	}

	/**
	 * Take the outcomes that rest on a state that is lost.
	 */
	List<Outcome> takeUnsaved() {
		List<Outcome> lost = this.unsaved;
		this.unsaved = new ArrayList<>(1);
		this.changed = false;
		this.confirmationDue = false;
		this.refusal = null;
		lost.forEach((outcome) -> this.calls.remove(outcome.envelope().callId()));
		return lost;
	}

	/**
	 * Take all outcomes.
	 */
	List<Outcome> takeAll() {
		List<Outcome> all = new ArrayList<>(this.saving);
		all.addAll(this.unsaved);
		all.addAll(this.crashReplies);
		this.crashReplies.clear();
		this.saving = new ArrayList<>(1);
		this.unsaved = new ArrayList<>(1);
		this.changed = false;
		return all;
	}

}
