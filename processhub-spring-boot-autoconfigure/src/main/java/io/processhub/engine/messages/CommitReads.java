/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.messages;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.function.Function;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.processhub.store.CommitReader;
import io.processhub.store.MessageStore.Slice;
import io.processhub.store.NewMessage;
import io.processhub.store.QueueRead;
import io.processhub.store.StoredMessage;
import io.processhub.supervisor.ProcessSupervisor;

/**
 * Lets a commit read the messages of its recipients on this node, which saves the
 * notification and a round trip. The read is reserved before the commit, and returns the
 * oldest waiting messages as any other read does. A new message can therefore neither
 * overtake an older one nor be delivered twice.
 */
public final class CommitReads {

	/**
	 * The messages that need no notification. The keys are weak, because a sender may end
	 * before it learns of its commit. Messages are equal only if they share their body
	 * array.
	 */
	private final Set<NewMessage> covered = Collections.synchronizedSet(Collections.newSetFromMap(new WeakHashMap<>()));

	private final ProcessSupervisor supervisor;

	private final MessageReader reader;

	public CommitReads(ProcessSupervisor supervisor, MessageReader reader) {
		this.supervisor = supervisor;
		this.reader = reader;
	}

	/**
	 * Run a commit, and deliver the messages that it has read. Blocks.
	 * @param changes the changes of the commit
	 */
	List<Boolean> commit(Stream<?> changes, Function<CommitReader, List<Boolean>> commit) {
		Reads reads = new Reads(changes);
		try {
			return commit.apply(reads);
		}
		finally {
			reads.end();
		}
	}

	/**
	 * Return whether the recipient of a committed message has yet to be notified. To be
	 * called once for each message.
	 */
	boolean needsNotification(NewMessage message) {
		return !this.covered.remove(message);
	}

	private boolean isReady(String id) {
		return this.supervisor.recipient(id) != null;
	}

	/**
	 * The reads of one commit.
	 */
	private final class Reads implements CommitReader {

		private final Map<String, List<NewMessage>> byRecipient = new LinkedHashMap<>();

		private final List<ReservedRead> reserved = new ArrayList<>();

		private final Stream<?> changes;

		private @Nullable Map<String, Slice<StoredMessage>> queues;

		Reads(Stream<?> changes) {
			this.changes = changes;
		}

		@Override
		public List<QueueRead> begin() {
			this.changes.forEach((change) -> {
				if (change instanceof NewMessage message && message.dueAt() == null) {
					this.byRecipient.computeIfAbsent(message.processId(), (id) -> new ArrayList<>()).add(message);
				}
			});
			for (String id : this.byRecipient.keySet()) {
				ReservedRead read = (this.reserved.size() < ReservedRead.MAX_PROCESSES && isReady(id))
						? CommitReads.this.reader.reserve(id) : null;
				if (read != null) {
					this.reserved.add(read);
				}
			}
			return ReservedRead.toQuery(this.reserved);
		}

		@Override
		public void onRead(Map<String, Slice<StoredMessage>> queues) {
			this.queues = queues;
		}

		void end() {
			for (ReservedRead each : this.reserved) {
				String id = each.read().processId();
				// A recipient that has moved or ended during the commit needs the
				// notification
				if (this.queues != null && isReady(id)) {
					CommitReads.this.covered.addAll(this.byRecipient.getOrDefault(id, List.of()));
					each.complete(this.queues);
				}
				else {
					each.cancel();
				}
			}
		}

	}

}
