/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.hazelcast.transport;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

import org.jspecify.annotations.Nullable;

import io.processhub.memory.MemoryBudget;

/**
 * The queue of messages to one member. The first message is sent immediately. Messages
 * that are queued while it is in flight are sent together in the next batch, so a busy
 * outbox batches and an idle one adds no latency.
 * <p>
 * A batch that does not complete quickly may be blocked by a handler. The next batch is
 * then sent concurrently, but without the messages that share an ordering key with a
 * batch in flight, because they could overtake it.
 * <p>
 * If a batch is lost, the messages with its keys wait for ten seconds. A <em>probing</em>
 * outbox detects the loss sooner: after one second it sends an empty batch, and if that
 * completes first, it considers the earlier batch lost. Probing is suitable only for
 * messages whose handlers never block for a second.
 */
final class Outbox {

	private static final long OVERDUE_AFTER_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

	/**
	 * The time after which a batch is considered lost. If a connection breaks, the result
	 * of a batch may never arrive.
	 */
	private static final long LOST_AFTER_NANOS = TimeUnit.SECONDS.toNanos(10);

	private static final long PROBE_INTERVAL = TimeUnit.SECONDS.toNanos(1);

	private static final int MAX_IN_FLIGHT = 8;

	private static final int MAX_BATCH_MESSAGES = 1000;

	private static final int MAX_BATCH_BYTES = 1 << 20;

	private static final int MAX_SCANNED = 5 * MAX_BATCH_MESSAGES;

	private final Limits limits;

	private final Transport transport;

	private final ScheduledExecutorService timer;

	private final LongSupplier clock;

	private final boolean probing;

	private final Object lock = new Object();

	private final Deque<Message> queue = new ArrayDeque<>();

	private final List<InFlightBatch> inFlight = new ArrayList<>(MAX_IN_FLIGHT);

	private long queuedBytes;

	private long lastProbe;

	private boolean checkScheduled;

	private boolean closed;

	Outbox(Limits limits, Transport transport, ScheduledExecutorService timer, LongSupplier clock, boolean probing) {
		this.clock = clock;
		this.probing = probing;
		this.lastProbe = clock.getAsLong();
		this.limits = limits;
		this.transport = transport;
		this.timer = timer;
	}

	/**
	 * Send a message, immediately or with the next batch.
	 * @param key the ordering key: messages with the same key keep their order
	 * @return {@code false} if the message was rejected because the queue is full
	 */
	boolean send(int key, byte[] message) {
		InFlightBatch batch = null;
		synchronized (this.lock) {
			if (this.closed) {
				return true;
			}
			if (this.inFlight.isEmpty() && this.queue.isEmpty()) {
				batch = new InFlightBatch(List.of(new Message(key, message)), this.clock.getAsLong());
				this.inFlight.add(batch);
			}
			else if (this.queue.size() >= this.limits.messages() || this.queuedBytes >= this.limits.bytes()
					|| !(this.probing || this.limits.memory().admitsOutgoing(this.queuedBytes, message.length))) {
				return false;
			}
			else {
				this.queue.add(new Message(key, message));
				resize(this.queuedBytes + message.length);
				scheduleCheck();
			}
		}
		sendBatches(batch);
		return true;
	}

	/**
	 * Return whether no messages are queued or in flight.
	 */
	boolean isIdle() {
		return backlog() == 0;
	}

	/**
	 * Return the number of messages that are queued, or in flight and not considered
	 * lost.
	 */
	int backlog() {
		synchronized (this.lock) {
			removeLost(this.clock.getAsLong());
			return this.queue.size() + this.inFlight.stream().mapToInt((batch) -> batch.messages.size()).sum();
		}
	}

	void close() {
		synchronized (this.lock) {
			this.closed = true;
			this.queue.clear();
			resize(0);
		}
	}

	private void sendBatches(@Nullable InFlightBatch first) {
		InFlightBatch next = first;
		while (next != null) {
			InFlightBatch batch = next;
			next = this.transport.sendBatch(batch.messages, () -> sendBatchesLater(completed(batch))) ? null
					: completed(batch);
		}
	}

	/**
	 * Send the next batch from the timer thread. The previous batch completes on a
	 * Hazelcast thread, on which remote calls are forbidden.
	 */
	private void sendBatchesLater(@Nullable InFlightBatch next) {
		if (next != null) {
			try {
				this.timer.execute(() -> sendBatches(next));
			}
			catch (RejectedExecutionException ex) {
				close();
			}
		}
	}

	private @Nullable InFlightBatch completed(InFlightBatch batch) {
		synchronized (this.lock) {
			this.inFlight.remove(batch);
			if (this.probing) {
				this.inFlight.removeIf((earlier) -> batch.sent - earlier.sent >= PROBE_INTERVAL);
			}
			return next();
		}
	}

	private void checkInFlight() {
		InFlightBatch next;
		synchronized (this.lock) {
			this.checkScheduled = false;
			long now = this.clock.getAsLong();
			removeLost(now);
			this.inFlight.forEach((batch) -> batch.overdue = now - batch.sent >= OVERDUE_AFTER_NANOS);
			next = next();
			if (next == null && isProbeDue(now)) {
				this.lastProbe = now;
				next = new InFlightBatch(List.of(), now);
			}
		}
		sendBatches(next);
	}

	private boolean isProbeDue(long now) {
		return this.probing && !this.queue.isEmpty() && now - this.lastProbe >= PROBE_INTERVAL
				&& this.inFlight.stream().anyMatch((batch) -> now - batch.sent >= PROBE_INTERVAL);
	}

	private void removeLost(long now) {
		this.inFlight.removeIf((batch) -> now - batch.sent >= LOST_AFTER_NANOS);
	}

	private @Nullable InFlightBatch next() {
		if (this.queue.isEmpty()) {
			return null;
		}
		InFlightBatch next = null;
		if (this.inFlight.size() < MAX_IN_FLIGHT && this.inFlight.stream().allMatch((each) -> each.overdue)) {
			List<Message> messages = take();
			if (!messages.isEmpty()) {
				next = new InFlightBatch(messages, this.clock.getAsLong());
				this.inFlight.add(next);
			}
		}
		scheduleCheck();
		return next;
	}

	private List<Message> take() {
		Set<Integer> held = new HashSet<>();
		for (InFlightBatch batch : this.inFlight) {
			batch.messages.forEach((message) -> held.add(message.key()));
		}
		List<Message> taken = new ArrayList<>(Math.min(this.queue.size(), MAX_BATCH_MESSAGES));
		List<Message> skipped = new ArrayList<>(0);
		int bytes = 0;
		while (!this.queue.isEmpty() && taken.size() < MAX_BATCH_MESSAGES && bytes < MAX_BATCH_BYTES
				&& skipped.size() < MAX_SCANNED) {
			Message message = this.queue.remove();
			if (!held.isEmpty() && held.contains(message.key())) {
				skipped.add(message);
			}
			else {
				taken.add(message);
				bytes += message.bytes().length;
			}
		}
		for (int i = skipped.size() - 1; i >= 0; i--) {
			this.queue.addFirst(skipped.get(i));
		}
		resize(this.queuedBytes - bytes);
		return taken;
	}

	private void resize(long bytes) {
		this.limits.memory().resize(this.queuedBytes, bytes);
		this.queuedBytes = bytes;
	}

	private void scheduleCheck() {
		if (this.checkScheduled || this.closed || this.queue.isEmpty()) {
			return;
		}
		try {
			this.timer.schedule(this::checkInFlight, OVERDUE_AFTER_NANOS, TimeUnit.NANOSECONDS);
			this.checkScheduled = true;
		}
		catch (RejectedExecutionException ex) {
			// The messaging is closing, so drop the queued messages
			this.queue.clear();
			resize(0);
		}
	}

	/**
	 * The capacity of the queue.
	 *
	 * @param messages the maximum number of messages
	 * @param bytes the maximum number of bytes
	 * @param memory the memory budget of the node. It does not limit a probing outbox,
	 * which carries coordination messages
	 */
	record Limits(int messages, long bytes, MemoryBudget memory) {

	}

	record Message(int key, byte[] bytes) {

	}

	/**
	 * Sends batches.
	 */
	@FunctionalInterface
	interface Transport {

		/**
		 * Send a batch.
		 * @param onCompletion the callback to run when the batch has completed or failed
		 * @return whether the batch is in flight; if not, {@code onCompletion} is not
		 * called
		 */
		boolean sendBatch(List<Message> messages, Runnable onCompletion);

	}

	private static final class InFlightBatch {

		private final List<Message> messages;

		private final long sent;

		private boolean overdue;

		InFlightBatch(List<Message> messages, long sent) {
			this.sent = sent;
			this.messages = messages;
		}

	}

}
