/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.messages;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;

import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

import io.processhub.directory.ProcessRecord;
import io.processhub.engine.support.BusyIds;
import io.processhub.engine.support.CoalescingTask;
import io.processhub.engine.support.HubContext;
import io.processhub.engine.support.NodeReadiness;
import io.processhub.logging.EscapingLog;
import io.processhub.memory.MemoryBudget;
import io.processhub.registry.Registry;
import io.processhub.store.MessageStore.Slice;
import io.processhub.store.QueueRead;
import io.processhub.store.StoredMessage;
import io.processhub.supervisor.CommitFaults;
import io.processhub.supervisor.ProcessSupervisor;
import io.processhub.supervisor.Recipient;
import io.processhub.supervisor.definition.TaskType;
import io.processhub.time.Backoff;

/**
 * Reads durable messages for the processes of this node. Each process has at most one
 * batch in flight, and the next batch is read when the outcome of every message in the
 * previous one has been stored. A read therefore needs no cursor, and never skips a
 * message that was committed late. The process types take turns, each within its share of
 * the {@link ReadBudget}.
 */
public final class MessageReader {

	private static final Log logger = EscapingLog.of(MessageReader.class);

	private static final Duration STALL = Duration.ofSeconds(30);

	private static final int PROCESSES_PER_READ = 16;

	/**
	 * The delay before retrying a process that cannot accept messages now, for example
	 * because it is starting, is suspended or has a full mailbox.
	 */
	private static final Backoff BACKOFF = Backoff.fixed(Duration.ofMillis(25));

	/**
	 * The processes whose messages are to be read, in FIFO order for each type. The type
	 * that has waited longest for its turn comes first.
	 */
	private final Map<String, Set<String>> wanted = new LinkedHashMap<>();

	private final Set<String> paused = new LinkedHashSet<>();

	private final Map<String, Batch> batches = new HashMap<>();

	private final CoalescingTask readTask;

	/**
	 * For each type, the time of its last read or of the last warning that its share of
	 * the budget is exhausted.
	 */
	private final Map<String, Long> lastReadAt = new HashMap<>();

	private final Registry registry;

	private final HubContext context;

	private final ProcessSupervisor supervisor;

	private final BusyIds busyIds;

	private final NodeReadiness readiness;

	private final MessageTable table;

	private final MessageResults results;

	private final ReadBudget budget;

	private final WorkflowMessages messages;

	/**
	 * Notifies the task queue with the given process id, and returns whether there is
	 * one.
	 */
	private final Predicate<String> notifyTaskQueue;

	private final CommitFaults faults;

	private final LostRuns lostRuns;

	public MessageReader(HubContext context, Registry registry, ProcessSupervisor supervisor, BusyIds busyIds,
			NodeReadiness readiness, WorkflowMessages messages, MessageResults results,
			Predicate<String> notifyTaskQueue, MemoryBudget memory, CommitFaults faults, LostRuns lostRuns) {
		this.lostRuns = lostRuns;
		this.messages = messages;
		this.notifyTaskQueue = notifyTaskQueue;
		this.faults = faults;
		this.budget = new ReadBudget(memory);
		this.registry = registry;
		this.context = context;
		this.supervisor = supervisor;
		this.busyIds = busyIds;
		this.readiness = readiness;
		this.table = messages.table();
		this.results = results;
		this.readTask = new CoalescingTask(context.background(), "Reading messages", this::readNext);
	}

	/**
	 * Schedule a read for each of the given processes that runs or is being started on
	 * this node.
	 * @param processIds the processes that have waiting messages
	 */
	public void read(Collection<String> processIds) {
		List<String> others = processIds.stream().filter(this.notifyTaskQueue.negate()).toList();
		List<Batch> busy = new ArrayList<>();
		synchronized (this) {
			for (String id : others) {
				// Check this first, because the mark is removed once the process exists
				boolean mayBeStarting = this.busyIds.contains(id);
				Batch batch = this.batches.get(id);
				if (batch != null) {
					batch.more = true;
					busy.add(batch);
				}
				else if (this.supervisor.contains(id)) {
					want(typeOf(id), id);
				}
				else if (mayBeStarting) {
					pause(id);
				}
			}
		}
		busy.forEach((batch) -> batch.delivery.cancelIfGone());
		this.readTask.trigger();
	}

	/**
	 * Return whether the store reflects all messages that this node has delivered to a
	 * process. The deliveries to a process that has terminated are cancelled.
	 */
	boolean settle(String id) {
		Batch batch;
		synchronized (this) {
			batch = this.batches.get(id);
		}
		if (batch != null) {
			batch.delivery.cancelIfGone();
		}
		return batch == null;
	}

	/**
	 * Do not count the current runs as lost, because this node is shutting down.
	 */
	public void cancelRecords() {
		List<Batch> current;
		synchronized (this) {
			current = List.copyOf(this.batches.values());
		}
		current.forEach((batch) -> batch.delivery.cancelRecord());
	}

	/**
	 * Reserve the next read of a process for a commit that sends it a message.
	 * @return {@code null} if the process has to wait for a read of its own
	 */
	@Nullable ReservedRead reserve(String id) {
		return (TaskType.nameOf(id) != null)
				? this.messages.taskReader().reserve(id, () -> this.notifyTaskQueue.test(id)) : reserveBatch(id);
	}

	private synchronized @Nullable ReservedRead reserveBatch(String id) {
		String type = typeOf(id);
		Recipient recipient = this.supervisor.recipient(id);
		if (recipient == null || this.batches.containsKey(id) || this.wanted.getOrDefault(type, Set.of()).contains(id)
				|| !this.budget.mayReadAhead(type) || !this.readiness.isRunning() || this.faults.isActive()) {
			return null;
		}
		this.lastReadAt.put(type, this.context.now());
		Batch batch = new Batch(id, type, deliveryTo(id, recipient), true);
		this.batches.put(id, batch);
		return new ReservedRead(new QueueRead(id, 0, BatchDelivery.MAX_MESSAGES), (queue) -> deliver(batch, queue));
	}

	private String typeOf(String id) {
		ProcessRecord record = this.registry.get(id);
		return (record != null) ? record.spec().type() : "";
	}

	private void want(String type, String id) {
		this.wanted.computeIfAbsent(type, (name) -> new LinkedHashSet<>()).add(id);
	}

	private CompletionStage<?> readNext() {
		List<Batch> next = begin();
		if (next.isEmpty()) {
			return CompletableFuture.completedStage(null);
		}
		// Without a batch, no message can overtake one whose commit a test discards
		int limit = (this.faults.isActive() || !next.get(0).readAhead) ? 1 : BatchDelivery.MAX_MESSAGES;
		return this.table.query((store, hub) -> store.read(hub, next.stream().map((batch) -> batch.id).toList(), limit))
			.whenComplete((queues, failure) -> {
				// A failed read is not retried here. The messages stay in the store,
				// where the MessagePoller finds them and triggers another read
				next.forEach((batch) -> deliver(batch, (failure == null) ? queues.get(batch.id) : null));
				this.readTask.trigger();
			});
	}

	private synchronized List<Batch> begin() {
		List<Batch> next = new ArrayList<>();
		for (String type : List.copyOf(this.wanted.keySet())) {
			long readable = this.budget.readableProcesses(type);
			// All processes of a read have the same limit of messages
			boolean fits = next.isEmpty()
					|| (next.size() < PROCESSES_PER_READ && next.get(0).readAhead == this.budget.mayReadAhead(type));
			if (readable == 0) {
				warnIfStalled(type);
			}
			else if (fits && this.readiness.isRunning()) {
				begin(type, next, Math.min(PROCESSES_PER_READ, next.size() + readable));
			}
		}
		return next;
	}

	private void begin(String type, List<Batch> next, long maxSize) {
		this.lastReadAt.put(type, this.context.now());
		Set<String> waiting = Objects.requireNonNull(this.wanted.remove(type));
		Iterator<String> ids = waiting.iterator();
		while (ids.hasNext() && next.size() < maxSize) {
			String id = ids.next();
			ids.remove();
			Recipient recipient = this.supervisor.recipient(id);
			// An id is queued twice if it has been started again with another type
			if (recipient != null && !this.batches.containsKey(id)) {
				Batch batch = new Batch(id, type, deliveryTo(id, recipient), this.budget.mayReadAhead(type));
				this.batches.put(id, batch);
				next.add(batch);
			}
			else {
				pause(id);
			}
		}
		if (!waiting.isEmpty()) {
			this.wanted.put(type, waiting);
		}
	}

	private void warnIfStalled(String type) {
		long now = this.context.now();
		if (now - this.lastReadAt.getOrDefault(type, now) > STALL.toNanos()) {
			this.lastReadAt.put(type, now);
			List<String> busy = this.batches.values()
				.stream()
				.filter((batch) -> batch.type.equals(type))
				.map((batch) -> batch.id)
				.limit(5)
				.toList();
			logger.warn(
					"Hub '%s' reads no durable messages for the type '%s' until processes such as %s have handled theirs"
						.formatted(this.context.hubId(), type, busy));
		}
	}

	private void pause(String id) {
		if (this.paused.add(id) && this.paused.size() == 1) {
			this.context.retryLater(BACKOFF, () -> read(takePaused()));
		}
	}

	/**
	 * Read the messages that have waited for an instance, ahead of the backoff.
	 */
	public synchronized void instanceStarted(String id) {
		if (this.paused.remove(id)) {
			this.context.background().execute(() -> read(List.of(id)));
		}
	}

	private synchronized List<String> takePaused() {
		List<String> ids = List.copyOf(this.paused);
		this.paused.clear();
		return ids;
	}

	private BatchDelivery deliveryTo(String id, Recipient recipient) {
		return new BatchDelivery(id, recipient, this.messages, this.results, this.lostRuns);
	}

	private void deliver(Batch batch, @Nullable Slice<StoredMessage> queue) {
		List<StoredMessage> read = (queue != null) ? queue.items() : List.of();
		List<StoredMessage> messages;
		synchronized (this) {
			messages = this.budget.admit(batch.type, leadingBatch(read));
			batch.messages = messages;
			batch.more |= queue != null && (queue.more() || messages.size() < read.size());
		}
		batch.delivery.deliver(messages, () -> truncate(batch))
			.whenCompleteAsync((stored, failure) -> end(batch, failure == null && !stored), this.context.background());
	}

	private void truncate(Batch batch) {
		synchronized (this) {
			this.budget.release(batch.type, batch.messages.subList(1, batch.messages.size()));
			batch.messages = List.of(batch.messages.get(0));
			batch.more = true;
		}
		this.readTask.trigger();
	}

	/**
	 * Return the leading messages that may be handled as one batch. A message that has
	 * failed before is delivered alone, so that another failure does not affect other
	 * messages.
	 */
	private static List<StoredMessage> leadingBatch(List<StoredMessage> messages) {
		List<StoredMessage> fresh = messages.stream().takeWhile((message) -> message.attempts() == 0).toList();
		return (fresh.isEmpty() && !messages.isEmpty()) ? List.of(messages.get(0)) : fresh;
	}

	private void end(Batch batch, boolean someLeft) {
		synchronized (this) {
			this.budget.release(batch.type, batch.messages);
			this.batches.remove(batch.id);
			if (batch.more || someLeft) {
				want(batch.type, batch.id);
			}
			if (this.wanted.isEmpty()) {
				return;
			}
		}
		this.readTask.trigger();
	}

	/**
	 * The messages of a process that are being read or handled.
	 */
	private static final class Batch {

		private List<StoredMessage> messages = List.of();

		/**
		 * Whether more messages may be waiting in the store. Guarded by the reader's
		 * monitor.
		 */
		private boolean more;

		private final String id;

		private final BatchDelivery delivery;

		private final String type;

		private final boolean readAhead;

		Batch(String id, String type, BatchDelivery delivery, boolean readAhead) {
			this.id = id;
			this.type = type;
			this.delivery = delivery;
			this.readAhead = readAhead;
		}

	}

}
