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
 * Holds back the answers of a process until the state that they rest on is safe, while
 * the process works on. Guarded by the monitor of the cell.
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
		return this.unsaved.size() + this.saving.size();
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
		this.saving = new ArrayList<>(1);
		this.unsaved = new ArrayList<>(1);
		this.changed = false;
		return all;
	}

}
