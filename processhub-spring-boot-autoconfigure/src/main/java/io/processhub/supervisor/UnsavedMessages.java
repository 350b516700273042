/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

import io.processhub.store.MessageChange;
import io.processhub.supervisor.state.UnsavedMessage;

/**
 * The durable messages that the instance of a stored process has sent and handled since
 * its last saved state. Thread-safe.
 */
final class UnsavedMessages {

	private final Set<UnsavedMessage> messages = new LinkedHashSet<>();

	synchronized UnsavedMessage add(MessageChange change) {
		UnsavedMessage message = new UnsavedMessage(change);
		this.messages.add(message);
		return message;
	}

	synchronized List<UnsavedMessage> all() {
		return List.copyOf(this.messages);
	}

	/**
	 * Forget messages, and tell those who wait for them.
	 */
	void settle(List<UnsavedMessage> settled, boolean committed) {
		synchronized (this) {
			settled.forEach(this.messages::remove);
		}
		settled.forEach((message) -> message.committed().complete(committed));
	}

}
