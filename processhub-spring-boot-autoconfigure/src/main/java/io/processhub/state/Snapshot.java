/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.state;

import java.time.Instant;
import java.util.List;

import org.jspecify.annotations.Nullable;

import io.processhub.wire.WireReader;

/**
 * Everything that the next instance of a process needs to continue, captured at one point
 * in time.
 *
 * @param state the state, or {@code null} if the process has none
 * @param handledCalls the serialized {@link CallDeduplicationTable} with the calls and
 * merges that the state reflects, or {@code null} if the table is empty
 * @param reminders the reminders
 * @param messages the uncommitted durable messages that the process has sent or handled
 * to reach this state. They are committed with the snapshot, but are not part of its
 * bytes
 * @param work whether the instance had a timer or a subscriber
 * @see SnapshotFormat
 */
public record Snapshot(@Nullable EncodedState state, byte @Nullable [] handledCalls, Reminders reminders,
		List<PendingMessage> messages, WorkStatus work) {

	/**
	 * The snapshot of a process that has persisted nothing.
	 */
	public static final Snapshot EMPTY = of(null, Reminders.NONE);

	public static Snapshot of(@Nullable EncodedState state, Reminders reminders) {
		return new Snapshot(state, null, reminders, List.of(), WorkStatus.UNKNOWN);
	}

	public static Snapshot of(@Nullable EncodedState state, CallDeduplicationTable calls, Reminders reminders) {
		return new Snapshot(state, calls.toBytes(), reminders, List.of(), WorkStatus.UNKNOWN);
	}

	public Snapshot withState(@Nullable EncodedState state) {
		return new Snapshot(state, this.handledCalls, this.reminders, this.messages, this.work);
	}

	public Snapshot withReminders(Reminders reminders) {
		return new Snapshot(this.state, this.handledCalls, reminders, this.messages, this.work);
	}

	public Snapshot withMessages(List<PendingMessage> messages) {
		return new Snapshot(this.state, this.handledCalls, this.reminders, messages, this.work);
	}

	public Snapshot withWork(WorkStatus work) {
		return (work != this.work) ? new Snapshot(this.state, this.handledCalls, this.reminders, this.messages, work)
				: this;
	}

	/**
	 * Return a modifiable copy of the deduplication table.
	 */
	public CallDeduplicationTable deduplicationTable() {
		return (this.handledCalls != null) ? CallDeduplicationTable.readFrom(new WireReader(this.handledCalls))
				: new CallDeduplicationTable();
	}

	/**
	 * Return whether the snapshot has neither a deduplication table nor reminders.
	 */
	public boolean isStateOnly() {
		return this.handledCalls == null && this.reminders.isEmpty();
	}

	/**
	 * Return the wall-clock time at which the first reminder is due, or {@code null} if
	 * there are no reminders.
	 */
	public @Nullable Instant wakeAt() {
		return this.reminders.due();
	}

}
