/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.tasks;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.processhub.store.MessageStore.Slice;
import io.processhub.store.StoredMessage;

/**
 * The tasks of one queue that have been read from the store, and the position of the next
 * read. Tasks finish out of order, so reads use a cursor. The cursor returns to the start
 * after a notification, to find the tasks that were committed late or have become due
 * again. Guarded by the monitor of the {@link TaskQueues}.
 */
final class TaskBuffer {

	/**
	 * The minimum time between two returns to the start while there is a backlog.
	 */
	private static final long RESCAN_NANOS = Duration.ofSeconds(1).toNanos();

	private final Deque<StoredMessage> ready = new ArrayDeque<>();

	private final TaskQueues owner;

	private @Nullable Read read;

	private boolean notified;

	private boolean more;

	private long cursor;

	/**
	 * When the current scan first found a new task, or {@code null} if it has found none
	 * yet.
	 */
	private @Nullable Long foundAt;

	TaskBuffer(TaskQueues owner) {
		this.owner = owner;
	}

	void onNotified() {
		this.notified = true;
	}

	int size() {
		return this.ready.size();
	}

	boolean needsRead() {
		return this.read == null && (this.notified || this.more);
	}

	boolean hasWork() {
		return this.read != null || needsRead() || !this.ready.isEmpty();
	}

	/**
	 * Begin a read.
	 * @param unfinished the ids of the tasks that any node is running or recording
	 */
	Read beginRead(int wanted, long now, Stream<Long> unfinished) {
		if (!this.more || (this.notified && this.foundAt != null && now - this.foundAt >= RESCAN_NANOS)) {
			this.cursor = 0;
			this.notified = false;
			this.foundAt = null;
		}
		this.more = false;
		// Copy the known ids now, because the read may still return a task that finishes
		// in the meantime
		this.read = new Read(this.cursor, wanted,
				Stream.concat(unfinished, this.ready.stream().map(StoredMessage::id))
					.filter((id) -> id > this.cursor)
					.collect(Collectors.toSet()));
		return this.read;
	}

	/**
	 * Add the result of a read, unless the buffer has been cleared since the read began.
	 */
	void endRead(Read finished, Slice<StoredMessage> result, long now) {
		if (this.read != finished) {
			return;
		}
		this.read = null;
		this.more = result.more();
		for (StoredMessage task : result.items()) {
			this.cursor = task.id();
			if (!finished.skipped().contains(task.id())) {
				this.ready.add(task);
				this.owner.account(task, 1);
				this.foundAt = Objects.requireNonNullElse(this.foundAt, now);
			}
		}
	}

	/**
	 * Pass the next task to a receiver. A deletion of the task stays known until the
	 * receiver returns.
	 */
	void take(Consumer<StoredMessage> receiver) {
		StoredMessage task = this.ready.remove();
		receiver.accept(task);
		this.owner.account(task, -1);
	}

	/**
	 * Forget the tasks that have not been taken, because another node may run them.
	 */
	void clear() {
		while (!this.ready.isEmpty()) {
			this.owner.account(this.ready.remove(), -1);
		}
		this.read = null;
		this.more = false;
		this.notified = false;
	}

	record Read(long after, int wanted, Set<Long> skipped) {

		int limit() {
			return this.wanted + this.skipped.size();
		}
	}

}
