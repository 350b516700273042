/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.messages;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

import io.processhub.MailboxFullException;
import io.processhub.engine.messages.QueuedMessage.Kind;
import io.processhub.engine.protocol.FailureCode;
import io.processhub.engine.support.CoalescingTask;
import io.processhub.engine.support.HubContext;
import io.processhub.logging.ErrorText;
import io.processhub.logging.EscapingLog;
import io.processhub.logging.RateLimitedLog;
import io.processhub.store.EntryLockedException;
import io.processhub.store.EntryRefusedException;
import io.processhub.store.MessageStore;
import io.processhub.store.NewMessage;
import io.processhub.store.StoreRefusedException;
import io.processhub.store.UncertainCommitException;
import io.processhub.time.Backoff;

/**
 * Commits the durable messages that are not committed with a transaction of the
 * application or with the state of a stored process. Only one commit is in flight at a
 * time, which keeps the messages in order. Each commit contains the messages that were
 * queued during the previous one.
 * <p>
 * A message whose idempotency key is locked by another transaction is set aside, and is
 * committed alone once that transaction has ended. Messages and cancellations with the
 * same key keep their order. A message is also set aside while an earlier cancellation of
 * its key is {@linkplain #orderAfter in flight}.
 */
public final class MessageWriter {

	private static final Log logger = EscapingLog.of(MessageWriter.class);

	private static final int MAX_BATCH = 512;

	private static final int MAX_BATCH_BYTES = 1 << 20;

	private static final int MAX_WAITING_BYTES = 64 << 20;

	/**
	 * The approximate heap size of a message in bytes, excluding its body.
	 */
	static final int OVERHEAD = 512;

	private static final Duration RETRY_TIMEOUT = Duration.ofSeconds(30);

	private static final Backoff BACKOFF = Backoff.fixed(Duration.ofMillis(500));

	/**
	 * How long a message whose key is locked keeps its place before later messages to the
	 * same process. A concurrent commit locks a key briefly, which must not change the
	 * order.
	 */
	private static final Duration OVERTAKING_DELAY = Duration.ofSeconds(2);

	/**
	 * The uncommitted messages, including those of the commit in flight.
	 */
	private final Set<QueuedMessage> waiting = new LinkedHashSet<>();

	/**
	 * The messages that have been set aside, and are not in {@link #waiting}.
	 */
	private final Set<QueuedMessage> locked = new LinkedHashSet<>();

	/**
	 * The last message that has been set aside for each key.
	 */
	private final Map<String, QueuedMessage> lastLocked = new ConcurrentHashMap<>();

	/**
	 * The end of the cancellations of each key that are in flight outside this writer.
	 */
	private final Map<String, CompletableFuture<?>> cancellations = new ConcurrentHashMap<>();

	/**
	 * The keys among {@link #cancellations} whose cancellation has met a lock.
	 */
	private final Set<String> lockedCancellations = ConcurrentHashMap.newKeySet();

	private final AtomicLong sent = new AtomicLong();

	private final CoalescingTask writeTask;

	private final RateLimitedLog warnings;

	private final AtomicLong losses = new AtomicLong();

	private Consumer<QueuedMessage> refusalListener = (message) -> {
	};

	private long waitingBytes;

	private long lockedBytes;

	private int batchSize = MAX_BATCH;

	private final HubContext context;

	private final MessageTable table;

	public MessageWriter(HubContext context, MessageTable table) {
		this.context = context;
		this.table = table;
		this.writeTask = new CoalescingTask(context.background(), "Storing messages", this::write);
		this.warnings = new RateLimitedLog(logger, context.scheduler()::nanoTime);
	}

	/**
	 * Refuse a new message if the queue is full. Must be called when the message is sent
	 * rather than when it is queued, because an atomic handler has ended by then and
	 * cannot receive the exception.
	 */
	synchronized void checkCapacity(NewMessage message) {
		if (this.waitingBytes >= MAX_WAITING_BYTES) {
			throw new MailboxFullException(this.context.hubId(), message.processId(),
					"%,d durable messages of hub '%s' wait for the process store on this node: wait for them before you send more"
						.formatted(this.waiting.size(), this.context.hubId()));
		}
	}

	/**
	 * Queue a message for the next commit.
	 * @param sender the process whose handler is running on the calling thread, if any
	 * @return a stage that completes with whether the message was committed, and fails if
	 * the outcome is unknown
	 */
	CompletionStage<Boolean> add(NewMessage message, boolean replacing, @Nullable String sender) {
		return enqueue(message, replacing ? Kind.REPLACEMENT : Kind.ADDITION, sender);
	}

	/**
	 * Queue the cancellation of a delayed message, in order with the messages.
	 */
	CompletionStage<Boolean> cancel(String key, @Nullable String sender) {
		return enqueue(new NewMessage("", key, "", new byte[0], this.table.now(), null), Kind.CANCELLATION, sender);
	}

	/**
	 * Commit later messages with a key only after a cancellation has succeeded or failed.
	 * The cancellation is committed outside the queue, where it cannot delay other keys.
	 */
	void orderAfter(String key, CompletionStage<?> cancellation) {
		CompletableFuture<?> ended = cancellation.handle((found, failure) -> true).toCompletableFuture();
		CompletableFuture<?> all = this.cancellations.compute(key,
				(same, earlier) -> (earlier != null) ? CompletableFuture.allOf(earlier, ended) : ended);
		all.thenRun(() -> {
			if (this.cancellations.remove(key, all)) {
				this.lockedCancellations.remove(key);
			}
		});
	}

	/**
	 * Let later messages overtake those that wait for the cancellation of a key, because
	 * another transaction has locked that key.
	 */
	void onCancellationLocked(String key) {
		if (this.lockedCancellations.add(key)) {
			this.writeTask.trigger();
		}
	}

	private CompletionStage<Boolean> enqueue(NewMessage message, Kind kind, @Nullable String sender) {
		String key = message.key();
		QueuedMessage pending;
		synchronized (this) {
			// Take the number last and under the lock, so that a cancellation never
			// flushes a message that waits for it
			CompletableFuture<?> earlier = (key != null) ? this.cancellations.get(key) : null;
			pending = new QueuedMessage(message, kind, sender, this.sent.getAndIncrement(), this.context.now(),
					earlier);
			this.waiting.add(pending);
			this.waitingBytes += pending.size();
		}
		this.writeTask.trigger();
		return pending.committed;
	}

	/**
	 * Return a stage that completes when the messages sent so far have been committed or
	 * have failed permanently.
	 * @param needed selects the messages to wait for even if their keys are locked
	 */
	public CompletionStage<?> flush(Predicate<QueuedMessage> needed) {
		long end = sent();
		return CompletableFuture
			.allOf(all().stream().map((pending) -> pending.dequeued).toArray(CompletableFuture[]::new))
			.thenCompose((dequeued) -> flushLocked((pending) -> pending.number < end && needed.test(pending)));
	}

	/**
	 * Return a future that completes when the selected ones of the messages that have
	 * been set aside have been committed or have failed permanently.
	 */
	synchronized CompletableFuture<?> flushLocked(Predicate<QueuedMessage> needed) {
		return CompletableFuture
			.allOf(this.locked.stream()
				.filter(needed)
				.map((pending) -> pending.committed)
				.toArray(CompletableFuture[]::new))
			.exceptionally((failure) -> null);
	}

	/**
	 * Return the number of messages that have been sent.
	 */
	long sent() {
		return this.sent.get();
	}

	/**
	 * Return a counter that increases whenever this writer gives up on committing
	 * messages, except for those that the store {@linkplain #onRefusal refuses}. Callers
	 * compare two readings to find out whether a message may have been lost in between.
	 */
	long losses() {
		return this.losses.get();
	}

	/**
	 * Set the listener for each message that the store refuses because of its content.
	 * Must be called before the first message is sent.
	 */
	void onRefusal(Consumer<QueuedMessage> listener) {
		this.refusalListener = listener;
	}

	private CompletionStage<?> write() {
		List<QueuedMessage> batch = nextBatch();
		if (batch.isEmpty()) {
			return CompletableFuture.completedStage(null);
		}
		List<QueuedMessage> behind = batch.stream()
			.filter((pending) -> pending.waitsForCancellation()
					|| (pending.message.key() != null && this.lastLocked.containsKey(pending.message.key())))
			.toList();
		if (!behind.isEmpty()) {
			behind.forEach((pending) -> setAside(pending, new IllegalStateException("Its key is locked")));
			this.writeTask.trigger();
			return CompletableFuture.completedStage(null);
		}
		return this.table.change((store, hub) -> apply(store, hub, batch)).handle((done, failure) -> {
			if (failure == null) {
				resize(2 * this.batchSize);
				committed(batch);
			}
			this.writeTask.trigger();
			return failure != null && failed(batch, FailureCode.unwrap(failure));
		})
			.thenCompose((pause) -> pause ? this.context.retry(BACKOFF, () -> CompletableFuture.completedStage(null))
					: CompletableFuture.completedStage(null));
	}

	private void apply(MessageStore store, String hub, List<QueuedMessage> batch) {
		if (batch.get(0).kind == Kind.CANCELLATION) {
			this.table.store().cancel(hub, Objects.requireNonNull(batch.get(0).message.key()));
		}
		else {
			insert(store, hub, batch);
		}
	}

	/**
	 * Add the messages that no earlier commit has stored. Their keys alone do not make a
	 * retry safe, because a deletion frees the key. Blocks.
	 */
	private static void insert(MessageStore store, String hub, List<QueuedMessage> batch) {
		List<QueuedMessage> missing = batch.stream().filter((pending) -> !pending.wasStored()).toList();
		try {
			store.add(hub, missing.stream().map((pending) -> pending.message).toList());
		}
		catch (UncertainCommitException ex) {
			missing.forEach((pending) -> pending.onUncertainCommit(ex));
			throw ex;
		}
	}

	private void committed(List<QueuedMessage> messages) {
		for (QueuedMessage pending : take(messages)) {
			pending.committed.complete(true);
			pending.dequeued.complete(null);
		}
	}

	private synchronized List<QueuedMessage> nextBatch() {
		Set<String> held = heldRecipients();
		Set<@Nullable String> heldKeys = new HashSet<>();
		List<QueuedMessage> batch = new ArrayList<>();
		long bytes = 0;
		for (Iterator<QueuedMessage> all = this.waiting.iterator(); all.hasNext() && batch.size() < this.batchSize
				&& bytes < MAX_BATCH_BYTES;) {
			QueuedMessage next = all.next();
			String key = next.message.key();
			if (held.contains(next.message.processId()) || (key != null && heldKeys.contains(key))) {
				held.add(next.message.processId());
				heldKeys.add(key);
			}
			else if (next.kind == Kind.CANCELLATION || next.waitsForCancellation()) {
				// A cancellation is a commit of its own. A message that waits for one
				// must not be set aside before the earlier messages with its key.
				return batch.isEmpty() ? List.of(next) : batch;
			}
			else {
				batch.add(next);
				bytes += next.size();
			}
		}
		return batch;
	}

	/**
	 * Return the recipients whose waiting messages must not overtake a message that has
	 * been set aside. A message behind a cancellation keeps its place until that message,
	 * the cancellation or an earlier message with its key meets a lock.
	 */
	private Set<String> heldRecipients() {
		long now = this.context.now();
		Set<@Nullable String> lockedKeys = new HashSet<>(this.lockedCancellations);
		Set<String> held = new HashSet<>();
		for (QueuedMessage pending : this.locked) {
			if (pending.metLock || pending.cancellations == null) {
				lockedKeys.add(pending.message.key());
			}
			if (!lockedKeys.contains(pending.message.key()) || now - pending.since < OVERTAKING_DELAY.toNanos()) {
				held.add(pending.message.processId());
			}
		}
		return held;
	}

	private synchronized void resize(int size) {
		this.batchSize = Math.min(size, MAX_BATCH);
	}

	/**
	 * Handle a failed commit by failing the messages that must not be retried.
	 * @return whether to back off before the next commit
	 */
	private boolean failed(List<QueuedMessage> batch, Throwable failure) {
		// Split the batch here, because a BatchSplitter does not keep the parts in order
		if ((failure instanceof EntryRefusedException || failure instanceof EntryLockedException) && batch.size() > 1) {
			resize(batch.size() / 2);
			return false;
		}
		if (failure instanceof EntryLockedException && batch.get(0).message.key() != null) {
			setAside(batch.get(0), failure);
			return false;
		}
		if (failure instanceof StoreRefusedException) {
			failPermanently(batch, failure);
			return false;
		}
		long now = this.context.now();
		failPermanently(all().stream()
			.filter((pending) -> this.table.isClosed() || now - pending.since > RETRY_TIMEOUT.toNanos()
					|| pending.isUnsafeToRetry())
			.toList(), failure);
		return true;
	}

	private void setAside(QueuedMessage pending, Throwable lock) {
		if (!moveToLocked(pending)) {
			failPermanently(List.of(pending), lock);
			return;
		}
		pending.dequeued.complete(null);
		this.context.later(OVERTAKING_DELAY, this.writeTask::trigger);
		String key = Objects.requireNonNull(pending.message.key());
		QueuedMessage previous = this.lastLocked.put(key, pending);
		CompletionStage<Boolean> written = (previous != null)
				? previous.committed.exceptionally((failure) -> false).thenCompose((ended) -> writeLocked(pending))
				: writeLocked(pending);
		written.whenComplete((done, failure) -> {
			this.lastLocked.remove(key, pending);
			if (failure != null) {
				failPermanently(List.of(pending), FailureCode.unwrap(failure));
			}
			else {
				committed(List.of(pending));
			}
			this.writeTask.trigger();
		});
	}

	private synchronized boolean moveToLocked(QueuedMessage pending) {
		// Leave half of the capacity to the messages that can be committed
		if (this.lockedBytes >= MAX_WAITING_BYTES / 2 || !this.waiting.remove(pending)) {
			return false;
		}
		this.lockedBytes += pending.size();
		return this.locked.add(pending);
	}

	private CompletionStage<Boolean> writeLocked(QueuedMessage pending) {
		if (pending.waitsForCancellation()) {
			return Objects.requireNonNull(pending.cancellations).thenCompose((ended) -> writeLocked(pending));
		}
		return this.table.changeWhenUnlocked((store, hub) -> {
			if (!pending.committed.isDone()) {
				applyAlone(store, hub, pending);
			}
		}).exceptionallyCompose((failure) -> {
			Throwable cause = FailureCode.unwrap(failure);
			// A message that only had to wait for a cancellation times out like any other
			boolean expired = pending.cancellations != null
					&& this.context.now() - pending.since > RETRY_TIMEOUT.toNanos();
			return (cause instanceof StoreRefusedException || pending.isUnsafeToRetry() || expired)
					? CompletableFuture.failedStage(cause) : this.table.retry(cause, () -> writeLocked(pending));
		});
	}

	private void applyAlone(MessageStore store, String hub, QueuedMessage pending) {
		try {
			apply(store, hub, List.of(pending));
		}
		catch (EntryLockedException ex) {
			if (!pending.metLock) {
				pending.metLock = true;
				this.writeTask.trigger();
			}
			throw ex;
		}
	}

	/**
	 * Fail the uncommitted messages because the hub has stopped.
	 */
	public void close() {
		List<QueuedMessage> left;
		synchronized (this) {
			left = Stream.concat(this.locked.stream(), this.waiting.stream()).toList();
		}
		left.forEach((pending) -> pending.uncertain = true);
		failPermanently(left, new IllegalStateException("The hub has stopped on this node"));
	}

	private void failPermanently(List<QueuedMessage> messages, Throwable failure) {
		if (failure instanceof EntryRefusedException) {
			messages.forEach(this.refusalListener);
		}
		else {
			this.losses.addAndGet(messages.size());
		}
		for (QueuedMessage pending : take(messages)) {
			// Log the loss, because the sender may ignore the returned future
			this.warnings.warn(() -> "Hub '%s' %s %s: %s".formatted(this.context.hubId(),
					pending.uncertain ? "may not have stored" : "could not store", pending.describe(),
					ErrorText.withRoot(failure)));
			if (pending.uncertain) {
				pending.committed.completeExceptionally(failure);
			}
			else {
				pending.committed.complete(false);
			}
			pending.dequeued.complete(null);
		}
	}

	private synchronized List<QueuedMessage> all() {
		return List.copyOf(this.waiting);
	}

	/**
	 * Remove messages, and return those that had not been removed yet.
	 */
	private synchronized List<QueuedMessage> take(List<QueuedMessage> messages) {
		messages.stream().filter(this.locked::contains).forEach((pending) -> this.lockedBytes -= pending.size());
		List<QueuedMessage> taken = messages.stream()
			.filter((pending) -> this.waiting.remove(pending) || this.locked.remove(pending))
			.toList();
		taken.forEach((pending) -> this.waitingBytes -= pending.size());
		return taken;
	}

}
