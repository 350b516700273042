/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor.persistence;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

import io.processhub.state.PendingMessage;
import io.processhub.store.MessageChange;

/**
 * The parts of a {@code STORE} process's commits besides its snapshot: the durable
 * messages that the instance has sent and handled since the last commit. Thread-safe.
 *
 * @since 0.1.0
 */
public final class StoreCommits {

	private final WriteThroughPersistence persistence;

	private final CellHandle cell;

	private final Set<PendingMessage> messages = new LinkedHashSet<>();

	StoreCommits(WriteThroughPersistence persistence) {
		this.persistence = persistence;
		this.cell = persistence.cell;
	}

	/**
	 * Commit the change of a durable message with the next snapshot, even if the state is
	 * unchanged.
	 */
	public PendingMessage include(MessageChange change) {
		PendingMessage message = new PendingMessage(change);
		synchronized (this.cell) {
			this.persistence.gate().requestFlush();
			this.messages.add(message);
		}
		return message;
	}

	public List<PendingMessage> pending() {
		synchronized (this.cell) {
			return List.copyOf(this.messages);
		}
	}

	/**
	 * Forget messages, and notify whoever waits for their commit.
	 */
	void settle(List<PendingMessage> settled, boolean committed) {
		synchronized (this.cell) {
			settled.forEach(this.messages::remove);
		}
		settled.forEach((message) -> message.committed().complete(committed));
	}

	/**
	 * Wait for the writes in flight, because the handler is about to begin a transaction.
	 * Above READ COMMITTED, a transaction cannot update a row that has changed since it
	 * began. No further write starts until the handler has returned.
	 */
	public void beforeTransaction() {
		if (!this.cell.isOnCallersThread()) {
			this.persistence.awaitWrites();
		}
	}

}
