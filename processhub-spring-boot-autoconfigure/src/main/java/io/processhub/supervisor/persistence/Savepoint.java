/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor.persistence;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;

import org.jspecify.annotations.Nullable;

import io.processhub.state.EncodedState;
import io.processhub.state.PendingMessage;
import io.processhub.state.Snapshot;

/**
 * The state, the reminders and the uncommitted durable messages that a rollback restores.
 * A savepoint includes the changes of earlier messages, even if those have not been
 * persisted yet.
 */
public final class Savepoint {

	private final StatePersistence persistence;

	private final Snapshot snapshot;

	private final List<PendingMessage> uncancelled;

	public Savepoint(StatePersistence persistence, Snapshot snapshot) {
		this.persistence = persistence;
		this.snapshot = snapshot;
		this.uncancelled = snapshot.messages().stream().filter((message) -> !message.isCancelled()).toList();
	}

	/**
	 * Create a savepoint from a state, and the current reminders and messages.
	 */
	public static Savepoint of(StatePersistence persistence, @Nullable EncodedState state) {
		synchronized (persistence.cell) {
			// Without an output gate, the savepoint may be handed over, and so needs the
			// ids of the merges
			Snapshot snapshot = persistence.gatesOutput() ? Snapshot.of(state, persistence.cell.reminders())
					: persistence.snapshot(state);
			return new Savepoint(persistence, snapshot.withMessages(persistence.pendingMessages()));
		}
	}

	public Snapshot snapshot() {
		return this.snapshot;
	}

	public @Nullable EncodedState state() {
		return this.snapshot.state();
	}

	/**
	 * Return whether the process differs from this savepoint.
	 * @param state the current state
	 */
	public boolean differsFrom(@Nullable EncodedState state) {
		synchronized (this.persistence.cell) {
			return !Objects.equals(state, state()) || this.persistence.cell.reminders() != this.snapshot.reminders()
					|| !laterMessages().isEmpty() || this.uncancelled.stream().anyMatch(PendingMessage::isCancelled);
		}
	}

	/**
	 * Restore everything except the state, which {@link InstanceHandle#revertTo}
	 * restores.
	 */
	public void restoreRemindersAndMessages() {
		StoreCommits commits = this.persistence.storeCommits();
		if (commits != null) {
			commits.settle(laterMessages(), false);
		}
		this.uncancelled.forEach((message) -> message.setCancelled(false));
		synchronized (this.persistence.cell) {
			this.persistence.cell.restoreReminders(this.snapshot.reminders());
		}
	}

	private List<PendingMessage> laterMessages() {
		List<PendingMessage> later = new ArrayList<>(this.persistence.pendingMessages());
		later.removeAll(new HashSet<>(this.snapshot.messages()));
		return later;
	}

}
