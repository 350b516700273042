/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.routing;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;

import org.jspecify.annotations.Nullable;

import io.processhub.ProcessHubException;
import io.processhub.ProcessSpec;
import io.processhub.ProcessState;
import io.processhub.ProcessUnavailableException;
import io.processhub.directory.ProcessRecord;
import io.processhub.directory.ReplicaId;
import io.processhub.engine.protocol.FailureCode;
import io.processhub.engine.records.AbsenceCheck;
import io.processhub.engine.records.DirectoryClient;
import io.processhub.engine.routing.Router.Attempt;
import io.processhub.engine.rows.DirectoryRestorer;
import io.processhub.engine.support.HubContext;
import io.processhub.memory.KeyedQueues;
import io.processhub.memory.MemoryBudget;
import io.processhub.registry.Registry;
import io.processhub.registry.RegistryChange;
import io.processhub.time.Backoff;
import io.processhub.time.HubScheduler.Cancellable;

/**
 * Buffers messages for processes that cannot be reached now, in one FIFO queue for each
 * process. Delivery is retried when the record of the process changes, when its instance
 * starts on this node, and after a backoff.
 */
final class MessageBuffer {

	private static final int CAPACITY = 100_000;

	private static final long PURGE_INTERVAL_NANOS = Duration.ofSeconds(1).toNanos();

	/**
	 * How long queued messages wait for the start of their process to complete. After
	 * that time, they are delivered as soon as the process is in the registry.
	 */
	private static final Duration START_TIMEOUT = Duration.ofMillis(500);

	private static final Backoff BACKOFF = Backoff.exponential(Duration.ofMillis(5), Duration.ofMillis(100));

	private final HubContext context;

	private final Registry registry;

	private final DirectoryClient directory;

	private final DirectoryRestorer lost;

	private final AbsenceCheck absence;

	private final ProcessCreator creator;

	private final KeyedQueues memory;

	/**
	 * Creates the exception for a message that exceeds the memory budget.
	 */
	private final Function<RoutedMessage, ProcessHubException> rejection;

	private final Function<RoutedMessage, Attempt> attempt;

	private final Map<String, Queue> queues = new ConcurrentHashMap<>();

	private final AtomicInteger size = new AtomicInteger();

	private final Map<String, AtomicInteger> sizeByType = new ConcurrentHashMap<>();

	private final AtomicLong purgedAt;

	private volatile @Nullable ProcessHubException closed;

	MessageBuffer(HubContext context, Registry registry, DirectoryClient directory, DirectoryRestorer lost,
			AbsenceCheck absence, ProcessCreator creator, KeyedQueues memory,
			Function<RoutedMessage, ProcessHubException> rejection, Function<RoutedMessage, Attempt> attempt) {
		this.memory = memory;
		this.rejection = rejection;
		this.context = context;
		this.registry = registry;
		this.directory = directory;
		this.lost = lost;
		this.absence = absence;
		this.creator = creator;
		this.attempt = attempt;
		this.purgedAt = new AtomicLong(context.now() - PURGE_INTERVAL_NANOS);
	}

	/**
	 * Queue a message if its process already has a queue.
	 * @return whether the message was queued
	 */
	boolean addIfQueued(RoutedMessage message) {
		if (this.queues.isEmpty() || !this.queues.containsKey(message.recordId())) {
			return false;
		}
		message.beforeQueueing();
		return this.queues.computeIfPresent(message.recordId(), (id, queue) -> {
			enqueue(queue, message);
			return queue;
		}) != null;
	}

	/**
	 * Queue a message, and schedule a retry if no other message is queued for its
	 * process.
	 * @param why the result of the failed delivery attempt
	 */
	void add(RoutedMessage message, Attempt why) {
		ProcessHubException reason = this.closed;
		if (reason != null) {
			message.returnToSender(reason);
			return;
		}
		message.beforeQueueing();
		boolean[] first = new boolean[1];
		Queue queue = this.queues.compute(message.recordId(), (id, current) -> {
			first[0] = current == null;
			Queue target = (current != null) ? current : newQueue(id);
			enqueue(target, message);
			return target;
		});
		if (first[0]) {
			scheduleRetry(message.recordId(), queue, why);
		}
	}

	private Queue newQueue(String id) {
		String type = new TargetTypes(this.context, this.registry).of(id);
		return new Queue(this.sizeByType.computeIfAbsent(type, (name) -> new AtomicInteger()));
	}

	private void enqueue(Queue queue, RoutedMessage message) {
		if (!hasRoom(queue) && !(purgeObsolete() && hasRoom(queue))) {
			this.context.background()
				.execute(() -> message.fail(new ProcessUnavailableException(this.context.hubId(), message.processId(),
						"Too many messages wait for processes of hub '%s' that are moving. Try again later"
							.formatted(this.context.hubId()))));
			return;
		}
		if (!reserve(message) && !(purgeObsolete() && reserve(message))) {
			this.context.background().execute(() -> message.fail(this.rejection.apply(message)));
			return;
		}
		this.size.incrementAndGet();
		queue.sizeOfType.incrementAndGet();
		synchronized (queue) {
			queue.messages.add(message);
		}
	}

	/**
	 * Return whether a queue may accept a message.
	 */
	private boolean hasRoom(Queue queue) {
		return this.size.get() + MemoryBudget.reserve(queue.size(), queue.sizeOfType.get(), CAPACITY) < CAPACITY;
	}

	private boolean reserve(RoutedMessage message) {
		return this.memory.tryAdd(message.recordId(), message.size(), message.isCall());
	}

	private void removed(Queue queue, RoutedMessage message) {
		queue.sizeOfType.decrementAndGet();
		this.size.decrementAndGet();
		this.memory.change(message.recordId(), -message.size());
	}

	/**
	 * Drop the messages that have expired or whose caller is no longer waiting, at most
	 * once a second. Such messages can pile up, because nothing is delivered from a queue
	 * while its process is starting, and a start lasts as long as the store is
	 * unavailable.
	 * @return whether the queues have been purged
	 */
	private boolean purgeObsolete() {
		long now = this.context.now();
		long last = this.purgedAt.get();
		if (now - last > PURGE_INTERVAL_NANOS && this.purgedAt.compareAndSet(last, now)) {
			this.queues.values()
				.forEach((queue) -> queue.dropObsolete(now).forEach((message) -> removed(queue, message)));
			return true;
		}
		return false;
	}

	/**
	 * Hold back all messages for a process until {@link #release}, even if the process is
	 * reachable.
	 */
	void hold(String id) {
		this.queues.compute(id, (key, current) -> {
			Queue queue = (current != null) ? current : newQueue(id);
			queue.held = true;
			return queue;
		});
	}

	/**
	 * Return whether the messages for a process are being {@linkplain #hold held back}.
	 */
	boolean isHeld(String id) {
		Queue queue = this.queues.get(id);
		return queue != null && queue.held;
	}

	/**
	 * Release the messages that are held for a process.
	 */
	void release(String id) {
		Queue queue = this.queues.get(id);
		if (queue != null) {
			queue.held = false;
			retry(id);
		}
	}

	/**
	 * Retry the queue of a process, because its record has changed.
	 */
	void retry(String id) {
		Queue queue = this.queues.isEmpty() ? null : this.queues.get(id);
		if (queue != null && mayDrain(id, queue)) {
			this.context.background().execute(() -> drain(id));
		}
	}

	/**
	 * Retry all queues.
	 */
	void retryAll() {
		this.queues.keySet().forEach(this::retry);
	}

	private void drain(String id) {
		Queue queue = this.queues.get(id);
		if (queue == null || !mayDrain(id, queue) || !queue.tryBeginDrain()) {
			return;
		}
		Attempt result = Attempt.DONE;
		while (result == Attempt.DONE) {
			RoutedMessage head = queue.peek();
			if (head == null) {
				if (remove(id, queue)) {
					return;
				}
				continue;
			}
			result = settle(queue, head);
			if (result == Attempt.DONE) {
				queue.poll();
				removed(queue, head);
			}
		}
		if (queue.endDrain()) {
			this.context.background().execute(() -> drain(id));
		}
		else {
			scheduleRetry(id, queue, result);
		}
	}

	private boolean mayDrain(String id, Queue queue) {
		return !mustWait(id, queue) || queue.delivery != null;
	}

	/**
	 * Return whether delivery from a queue must wait, because {@link #hold} was called
	 * for the process or the process is starting.
	 * <p>
	 * Processes start in batches, and one unresponsive node can delay a whole batch.
	 * After {@link #START_TIMEOUT}, delivery therefore proceeds anyway if the process is
	 * in the registry and has not failed.
	 */
	private boolean mustWait(String id, Queue queue) {
		if (queue.held || !queue.creating) {
			return queue.held;
		}
		ProcessRecord known = this.registry.get(ReplicaId.process(id));
		return known == null || known.state() == ProcessState.FAILED
				|| this.context.now() - queue.creatingSince < START_TIMEOUT.toNanos();
	}

	private Attempt settle(Queue queue, RoutedMessage head) {
		try {
			Consumer<RoutedMessage> delivery = queue.delivery;
			if (delivery == null) {
				Attempt result = this.attempt.apply(head);
				if (result != Attempt.UNKNOWN || !queue.undeliverable.contains(head)) {
					return result;
				}
				head.fail(this.context.notFoundException(head.processId()));
			}
			else {
				delivery.accept(head);
			}
		}
		catch (RuntimeException ex) {
			head.fail(ex);
		}
		return Attempt.DONE;
	}

	private boolean remove(String id, Queue queue) {
		return this.queues.computeIfPresent(id,
				(key, current) -> (current == queue && queue.peek() == null) ? null : current) != queue;
	}

	private void scheduleRetry(String id, Queue queue, Attempt why) {
		if (why == Attempt.UNKNOWN && !queue.searching) {
			resolve(id);
		}
		this.context.scheduler().schedule(this.context.delay(BACKOFF, queue.countRetry()), () -> retry(id));
	}

	private void resolve(String id) {
		String process = ReplicaId.process(id);
		this.directory.read(List.of(process)).whenComplete((replies, failure) -> {
			if (failure != null) {
				return;
			}
			for (DirectoryClient.RecordReply reply : replies.values()) {
				if (reply.outcome().present() != null) {
					this.registry.apply(RegistryChange.of(reply.outcome().present()));
				}
			}
			DirectoryClient.RecordReply reply = replies.get(process);
			ProcessRecord known = this.registry.get(process);
			CompletionStage<?> search = (known == null && reply != null) ? this.lost.search(process, reply) : null;
			if (search != null) {
				retryAfter(id, search);
				return;
			}
			boolean missing = known == null || known.state() == ProcessState.FAILED;
			if (missing && !create(id) && known == null) {
				failIfAbsent(id, process);
			}
		});
	}

	/**
	 * Confirm that a process does not exist, and if so, fail the messages that were
	 * queued for it when the check began. Later messages need a new check, because the
	 * process may have been started in between.
	 */
	private void failIfAbsent(String id, String process) {
		Queue queue = this.queues.get(id);
		Set<RoutedMessage> waiting = (queue != null) ? queue.beginAbsenceCheck(onDemandSpec(id) != null) : null;
		if (queue == null || waiting == null) {
			return;
		}
		this.absence.isAbsent(process).thenAccept((absent) -> {
			queue.endAbsenceCheck(absent ? waiting : Set.of());
			if (absent) {
				retry(id);
			}
		});
	}

	/**
	 * Retry the queue of a process once the store has been searched for that process.
	 * While the search is in progress, scheduled retries do not look the process up in
	 * the directory again.
	 */
	private void retryAfter(String id, CompletionStage<?> search) {
		Queue queue = this.queues.get(id);
		if (queue != null && !queue.searching) {
			queue.searching = true;
			search.whenComplete((found, failure) -> {
				queue.searching = false;
				retry(id);
			});
		}
	}

	/**
	 * Start a missing process if a queued message carries a spec, or if the process is
	 * started on demand.
	 * @return whether the process is being started
	 */
	private boolean create(String id) {
		Queue queue = this.queues.get(id);
		ProcessSpec wanted = (queue != null) ? queue.creation() : null;
		RoutedMessage demand = (queue != null && wanted == null) ? queue.firstDemand() : null;
		ProcessSpec defaultSpec = onDemandSpec(id);
		ProcessSpec onDemand = (demand != null && defaultSpec != null) ? demand.onDemandSpec(defaultSpec) : null;
		ProcessSpec spec = (wanted != null) ? wanted : onDemand;
		if (queue == null || spec == null) {
			return false;
		}
		synchronized (queue) {
			if (queue.creating) {
				return true;
			}
			queue.creatingSince = this.context.now();
			queue.creating = true;
		}
		Cancellable timeout = this.context.scheduler().schedule(START_TIMEOUT, () -> retry(id));
		this.creator.create(spec).whenComplete((created, failure) -> {
			timeout.cancel();
			if (failure != null) {
				failAll(id, (message) -> message.fail((onDemand != null || message.creation() != null)
						? FailureCode.unwrap(failure) : this.context.notFoundException(spec.id())));
			}
			queue.creating = false;
			retry(id);
		});
		return true;
	}

	private @Nullable ProcessSpec onDemandSpec(String id) {
		return ReplicaId.isAdditionalReplica(id) ? null : this.context.onDemand(id);
	}

	private void failAll(String id, Consumer<RoutedMessage> end) {
		Queue queue = this.queues.get(id);
		if (queue != null) {
			queue.delivery = end;
			retry(id);
		}
	}

	void close(ProcessHubException why) {
		this.closed = why;
		this.queues.keySet().forEach((id) -> failAll(id, (message) -> message.returnToSender(why)));
	}

	/**
	 * The messages that wait for one process.
	 */
	private static final class Queue {

		private final Deque<RoutedMessage> messages = new ArrayDeque<>();

		/**
		 * The number of messages that wait for all processes of the same type.
		 */
		private final AtomicInteger sizeOfType;

		private volatile @Nullable Consumer<RoutedMessage> delivery;

		private volatile boolean held;

		/**
		 * Whether the process is being started.
		 */
		private volatile boolean creating;

		private volatile long creatingSince;

		/**
		 * Whether the store is being searched for the process.
		 */
		private volatile boolean searching;

		/**
		 * The messages whose process is confirmed not to exist.
		 */
		private volatile Set<RoutedMessage> undeliverable = Set.of();

		private boolean checkingAbsence;

		private int retries;

		private boolean draining;

		private boolean drainRequested;

		Queue(AtomicInteger sizeOfType) {
			this.sizeOfType = sizeOfType;
		}

		synchronized int size() {
			return this.messages.size();
		}

		synchronized @Nullable RoutedMessage peek() {
			return this.messages.peek();
		}

		/**
		 * Return the spec for starting the process from the first message that carries
		 * one and is not obsolete, or {@code null} if there is no such message.
		 */
		synchronized @Nullable ProcessSpec creation() {
			return this.messages.stream()
				.filter((message) -> !message.isObsolete())
				.map(RoutedMessage::creation)
				.filter(Objects::nonNull)
				.findFirst()
				.orElse(null);
		}

		synchronized @Nullable RoutedMessage firstDemand() {
			return this.messages.stream().filter(RoutedMessage::startsOnDemand).findFirst().orElse(null);
		}

		/**
		 * Begin a check of whether the process exists.
		 * @param onDemand whether the process can be started on demand
		 * @return the queued messages that fail if it does not exist, or {@code null} if
		 * a check is already in flight
		 */
		synchronized @Nullable Set<RoutedMessage> beginAbsenceCheck(boolean onDemand) {
			if (this.checkingAbsence) {
				return null;
			}
			this.checkingAbsence = true;
			Set<RoutedMessage> covered = Collections.newSetFromMap(new IdentityHashMap<>());
			this.messages.stream()
				.filter((message) -> message.creation() == null && !(onDemand && message.startsOnDemand()))
				.forEach(covered::add);
			return covered;
		}

		synchronized void endAbsenceCheck(Set<RoutedMessage> undeliverable) {
			this.checkingAbsence = false;
			if (!undeliverable.isEmpty()) {
				this.undeliverable = undeliverable;
			}
		}

		synchronized @Nullable RoutedMessage poll() {
			return this.messages.poll();
		}

		/**
		 * Drop the expired and obsolete messages, unless the queue is being drained.
		 * @return the dropped messages
		 */
		synchronized List<RoutedMessage> dropObsolete(long now) {
			List<RoutedMessage> dropped = new ArrayList<>();
			if (!this.draining) {
				this.messages
					.removeIf((message) -> (message.isObsolete() || message.isExpired(now)) && dropped.add(message));
			}
			return dropped;
		}

		synchronized boolean tryBeginDrain() {
			this.drainRequested = this.draining;
			boolean entered = !this.draining;
			this.draining = true;
			return entered;
		}

		synchronized boolean endDrain() {
			this.draining = false;
			boolean again = this.drainRequested;
			this.drainRequested = false;
			return again;
		}

		synchronized int countRetry() {
			return this.retries++;
		}

	}

}
