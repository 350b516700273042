/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.messages;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

import org.jspecify.annotations.Nullable;

import io.processhub.engine.support.CoalescingTask;
import io.processhub.engine.support.HubContext;
import io.processhub.store.MessageStore.Slice;
import io.processhub.store.QueueHead;
import io.processhub.store.QueueRead;
import io.processhub.store.StoredMessage;

/**
 * Remembers for each task queue the <em>floor</em>, an id up to which the queue has no
 * waiting task. A read that begins at the floor skips the deleted rows that a database
 * retains while a backup holds a snapshot.
 * <p>
 * Ids are not in the order of commits, so a floor never exceeds the
 * {@linkplain io.processhub.store.MessageStore#settledId settled id}. A task that becomes
 * due or is redriven keeps its id, so its notification {@linkplain #lower lowers} the
 * floor.
 */
final class QueueFloors {

	private static final int CAPACITY = 1024;

	/**
	 * The minimum number of tasks between two queries for the settled id.
	 */
	private static final int REFRESH_TASKS = 32;

	private static final long REFRESH_NANOS = Duration.ofMillis(100).toNanos();

	private final Map<String, AtomicLong> floors = new LinkedHashMap<>(16, 0.75f, true) {

		@Override
		protected boolean removeEldestEntry(Map.Entry<String, AtomicLong> eldest) {
			return size() > CAPACITY;
		}

	};

	private final HubContext context;

	private final CoalescingTask refreshTask;

	private volatile long recentId;

	private volatile long settledId;

	private int tasksSinceRefresh;

	private long refreshedAt;

	QueueFloors(HubContext context, MessageTable table) {
		this.context = context;
		this.refreshedAt = context.now();
		this.refreshTask = new CoalescingTask(context.background(), "Reading the settled id",
				() -> table.query((store, hub) -> table.store().settledId(this.recentId))
					.thenAccept((id) -> this.settledId = id));
	}

	/**
	 * Return a read that begins at the floor or above, and whose result raises the floor.
	 */
	synchronized ReservedRead apply(QueueRead read, Consumer<@Nullable Slice<StoredMessage>> end) {
		// lower() replaces this object, so that a read in flight cannot undo its effect
		AtomicLong floor = this.floors.computeIfAbsent(read.processId(), (id) -> new AtomicLong());
		long settled = this.settledId;
		return new ReservedRead(new QueueRead(read.processId(), Math.max(read.after(), floor.get()), read.limit()),
				(tasks) -> {
					if (tasks != null && !tasks.items().isEmpty()) {
						if (read.after() <= floor.get()) {
							floor.set(Math.min(settled, tasks.items().get(0).id() - 1));
						}
						if (isRefreshDue(tasks.items())) {
							this.refreshTask.trigger();
						}
					}
					end.accept(tasks);
				});
	}

	private synchronized boolean isRefreshDue(List<StoredMessage> read) {
		this.tasksSinceRefresh += read.size();
		if (this.tasksSinceRefresh < REFRESH_TASKS || this.context.now() - this.refreshedAt < REFRESH_NANOS) {
			return false;
		}
		this.tasksSinceRefresh = 0;
		this.refreshedAt = this.context.now();
		this.recentId = read.getLast().id();
		return true;
	}

	synchronized void lower(QueueHead head) {
		this.floors.computeIfPresent(head.processId(),
				(id, floor) -> new AtomicLong(Math.min(floor.get(), Math.max(0, head.firstId() - 1))));
	}

}
