/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.messages;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

import org.jspecify.annotations.Nullable;

import io.processhub.engine.support.CoalescingTask;
import io.processhub.engine.support.HubContext;
import io.processhub.store.MessageStore.Slice;
import io.processhub.store.QueueRead;
import io.processhub.store.StoredMessage;

/**
 * Reads tasks for the queues of this node. The reads that accumulate while a query is in
 * flight share the next query. Each queue has at most one read in flight.
 */
public final class TaskReader {

	private final Map<String, Deque<Request>> waiting = new LinkedHashMap<>();

	/**
	 * The queues whose read is in flight or is being reserved.
	 */
	private final Set<String> busy = new HashSet<>();

	private final CoalescingTask readTask;

	private final MessageTable table;

	private final QueueFloors floors;

	TaskReader(HubContext context, MessageTable table) {
		this.table = table;
		this.floors = new QueueFloors(context, table);
		this.readTask = new CoalescingTask(context.background(), "Reading tasks", this::readNext);
	}

	QueueFloors floors() {
		return this.floors;
	}

	/**
	 * Read the waiting tasks of a queue. A slice that reports more tasks may be shorter
	 * than the limit, or empty. A failed read returns no tasks and is not retried,
	 * because the {@link MessagePoller} repeats the notification.
	 */
	public CompletionStage<Slice<StoredMessage>> read(String id, long after, int limit) {
		Request request = new Request(new QueueRead(id, after, limit), new CompletableFuture<>());
		if (enqueue(request)) {
			this.readTask.trigger();
		}
		return request.result();
	}

	/**
	 * Add a request, and return whether its queue may read now.
	 */
	private synchronized boolean enqueue(Request request) {
		String id = request.read().processId();
		this.waiting.computeIfAbsent(id, (key) -> new ArrayDeque<>(1)).add(request);
		return !this.busy.contains(id);
	}

	/**
	 * Reserve the next read of a queue for a commit.
	 * @param notification notifies the queue, which requests a read if its limits allow
	 * one
	 */
	@Nullable ReservedRead reserve(String id, Runnable notification) {
		synchronized (this) {
			if (this.waiting.containsKey(id) || !this.busy.add(id)) {
				return null;
			}
		}
		ReservedRead read = null;
		try {
			notification.run();
			read = take(id);
			return read;
		}
		finally {
			if (read == null) {
				release(id);
			}
		}
	}

	private CompletionStage<?> readNext() {
		List<ReservedRead> reads = takeNext();
		if (reads.isEmpty()) {
			return CompletableFuture.completedStage(null);
		}
		if (reads.size() == ReservedRead.MAX_PROCESSES) {
			this.readTask.trigger();
		}
		return this.table.query((store, hub) -> this.table.store().readAll(hub, ReservedRead.toQuery(reads)))
			.exceptionally((failure) -> Map.of())
			.thenAccept((queues) -> reads.forEach((read) -> read.complete(queues)));
	}

	private synchronized List<ReservedRead> takeNext() {
		List<String> ids = this.waiting.keySet()
			.stream()
			.filter((id) -> !this.busy.contains(id))
			.limit(ReservedRead.MAX_PROCESSES)
			.toList();
		this.busy.addAll(ids);
		return ids.stream().map((id) -> Objects.requireNonNull(take(id))).toList();
	}

	private synchronized @Nullable ReservedRead take(String id) {
		Deque<Request> requests = this.waiting.get(id);
		if (requests == null) {
			return null;
		}
		Request request = requests.remove();
		if (requests.isEmpty()) {
			this.waiting.remove(id);
		}
		return this.floors.apply(request.read(), (tasks) -> {
			if (tasks == null) {
				// The queue still waits for the read that the commit has not made
				enqueue(request);
				release(id);
			}
			else {
				release(id);
				request.result().complete(tasks);
			}
		});
	}

	private void release(String id) {
		synchronized (this) {
			this.busy.remove(id);
			if (!this.waiting.containsKey(id)) {
				return;
			}
		}
		this.readTask.trigger();
	}

	private record Request(QueueRead read, CompletableFuture<Slice<StoredMessage>> result) {
	}

}
