/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.durable;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;

import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

import io.processhub.engine.support.CoalescingTask;
import io.processhub.engine.support.HubContext;
import io.processhub.engine.support.NodeReadiness;
import io.processhub.memory.MemoryBudget;
import io.processhub.store.MessageStore.Slice;
import io.processhub.store.StoredMessage;
import io.processhub.supervisor.CommitFaults;
import io.processhub.supervisor.DurableDelivery;
import io.processhub.supervisor.ProcessSupervisor;
import io.processhub.supervisor.Recipient;
import io.processhub.time.Backoff;

/**
 * Reads durable messages for the processes of this node. Each process has at most one
 * batch in flight, and the next batch is read when the outcome of every message in the
 * previous one has been stored. A read therefore needs no cursor, and never skips a
 * message that was committed late.
 */
public final class MessageReader {

	private static final Log logger = LogFactory.getLog(MessageReader.class);

	private static final Duration STALL = Duration.ofSeconds(30);

	private static final int PROCESSES_PER_READ = 16;

	private static final int BATCH = 64;

	private static final int MAX_BYTES = 32 << 20;

	/**
	 * The delay before retrying a process that cannot accept messages now, for example
	 * because it is starting, is suspended or has a full mailbox.
	 */
	private static final Backoff BACKOFF = Backoff.fixed(Duration.ofMillis(25));

	/**
	 * The processes whose messages are to be read, in FIFO order.
	 */
	private final Set<String> wanted = new LinkedHashSet<>();

	private final Set<String> paused = new LinkedHashSet<>();

	private final Map<String, Batch> batches = new HashMap<>();

	private final CoalescingTask readTask;

	private long bytes;

	/**
	 * The time at which {@link #bytes} last changed, or at which the last warning was
	 * logged that reading is blocked by the memory limit.
	 */
	private long changedAt;

	private final HubContext context;

	private final ProcessSupervisor supervisor;

	private final NodeReadiness readiness;

	private final MessageTable table;

	private final MessageResults results;

	private final MemoryBudget memory;

	private final WorkflowMessages messages;

	private final TaskDispatcher tasks;

	private final CommitFaults faults;

	public MessageReader(HubContext context, ProcessSupervisor supervisor, NodeReadiness readiness,
			WorkflowMessages messages, MessageResults results, TaskDispatcher tasks, MemoryBudget memory,
			CommitFaults faults) {
		this.messages = messages;
		this.tasks = tasks;
		this.faults = faults;
		this.memory = memory;
		this.context = context;
		this.supervisor = supervisor;
		this.readiness = readiness;
		this.table = messages.table();
		this.results = results;
		this.readTask = new CoalescingTask(context.background(), "Reading messages", this::readNext);
	}

	/**
	 * Schedule a read for each of the given processes that runs on this node.
	 * @param processIds the processes that have waiting messages
	 */
	public void read(Collection<String> processIds) {
		List<String> others = processIds.stream().filter((id) -> !this.tasks.onTasksWaiting(id)).toList();
		List<Batch> busy = new ArrayList<>();
		synchronized (this) {
			for (String id : others) {
				Batch batch = this.batches.get(id);
				if (batch != null) {
					batch.more = true;
					busy.add(batch);
				}
				else if (this.supervisor.contains(id)) {
					this.wanted.add(id);
				}
			}
		}
		// Cancel the deliveries to processes that have terminated on this node, because
		// their handlers may never return. The messages stay in the store and are read
		// again
		busy.stream()
			.filter((batch) -> batch.recipient.isGone())
			.forEach((batch) -> batch.deliveries.forEach(DurableDelivery::leaveInStore));
		this.readTask.trigger();
	}

	private CompletionStage<?> readNext() {
		List<Batch> next = begin();
		if (next.isEmpty()) {
			return CompletableFuture.completedStage(null);
		}
		// Without a batch, no message can overtake one whose commit a test discards
		int limit = this.faults.isActive() ? 1 : BATCH;
		return this.table.query((store, hub) -> store.read(hub, next.stream().map((batch) -> batch.id).toList(), limit))
			.whenComplete((queues, failure) -> {
				// A failed read is not retried here. The messages stay in the store,
				// where the MessagePoller finds them and triggers another read
				next.forEach((batch) -> deliver(batch, (failure == null) ? queues.get(batch.id) : null));
				this.readTask.trigger();
			});
	}

	private synchronized List<Batch> begin() {
		long maxBytes = Math.min(MAX_BYTES, this.memory.limit() / 4 + 1);
		if (this.bytes >= maxBytes && this.context.now() - this.changedAt > STALL.toNanos()) {
			this.changedAt = this.context.now();
			logger.warn(
					"Hub '%s' reads no durable messages until processes such as %s have handled the %d MB that they have"
						.formatted(this.context.hubId(), this.batches.keySet().stream().limit(5).toList(),
								this.bytes >> 20));
		}
		List<Batch> next = new ArrayList<>();
		Iterator<String> ids = this.wanted.iterator();
		while (ids.hasNext() && next.size() < PROCESSES_PER_READ && this.bytes < maxBytes
				&& this.readiness.isRunning()) {
			String id = ids.next();
			ids.remove();
			Recipient recipient = this.supervisor.recipient(id);
			if (recipient != null) {
				Batch batch = new Batch(id, recipient);
				this.batches.put(id, batch);
				next.add(batch);
			}
			else if (this.paused.add(id) && this.paused.size() == 1) {
				this.context.retryLater(BACKOFF, () -> read(takePaused()));
			}
		}
		return next;
	}

	private synchronized List<String> takePaused() {
		List<String> ids = List.copyOf(this.paused);
		this.paused.clear();
		return ids;
	}

	private void deliver(Batch batch, @Nullable Slice<StoredMessage> queue) {
		List<StoredMessage> read = (queue != null) ? queue.items() : List.of();
		List<StoredMessage> messages = leadingBatch(read);
		long size = messages.stream().mapToLong((message) -> message.body().length + MessageWriter.OVERHEAD).sum();
		synchronized (this) {
			this.memory.resize(this.bytes, this.bytes + size);
			this.bytes += size;
			this.changedAt = this.context.now();
			batch.more |= queue != null && (queue.more() || messages.size() < read.size());
		}
		List<CompletableFuture<Boolean>> settled = new ArrayList<>();
		boolean accepted = true;
		for (StoredMessage message : messages) {
			ReceivedMessage received = new ReceivedMessage(this.messages, batch.id, batch.recipient.storeEpoch(),
					message, batch.recipient.type().handlers());
			DurableDelivery delivery = new DurableDelivery(batch.recipient, received);
			batch.deliveries.add(delivery);
			settled.add(this.results.record(received, delivery.result()).toCompletableFuture());
			// Once a message is rejected, reject the rest of the batch too, to preserve
			// the order
			accepted = accepted && batch.recipient.offer(delivery);
			if (!accepted) {
				delivery.leaveInStore();
			}
		}
		CompletableFuture.allOf(settled.toArray(CompletableFuture[]::new))
			.whenCompleteAsync(
					(all, failure) -> end(batch, size,
							failure == null && !settled.stream().allMatch(CompletableFuture::join)),
					this.context.background());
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

	private void end(Batch batch, long size, boolean someLeft) {
		synchronized (this) {
			this.memory.resize(this.bytes, this.bytes - size);
			this.bytes -= size;
			this.changedAt = this.context.now();
			this.batches.remove(batch.id);
			if (batch.more || someLeft) {
				this.wanted.add(batch.id);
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

		private final Queue<DurableDelivery> deliveries = new ConcurrentLinkedQueue<>();

		/**
		 * Whether more messages may be waiting in the store. Guarded by the reader's
		 * monitor.
		 */
		private boolean more;

		private final String id;

		private final Recipient recipient;

		Batch(String id, Recipient recipient) {
			this.id = id;
			this.recipient = recipient;
		}

	}

}
