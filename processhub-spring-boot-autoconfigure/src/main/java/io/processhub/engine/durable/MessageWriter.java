/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.durable;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;

import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;

import io.processhub.MailboxFullException;
import io.processhub.engine.protocol.FailureCode;
import io.processhub.engine.support.CoalescingTask;
import io.processhub.engine.support.HubContext;
import io.processhub.logging.ErrorText;
import io.processhub.logging.RateLimitedLog;
import io.processhub.store.EntryRefusedException;
import io.processhub.store.NewMessage;
import io.processhub.store.StoreRefusedException;
import io.processhub.store.UncertainCommitException;
import io.processhub.time.Backoff;

/**
 * Commits the durable messages that are not committed with a transaction of the
 * application or with the state of a stored process. Only one commit is in flight at a
 * time, which keeps the messages in order. Each commit contains the messages that were
 * queued during the previous one.
 */
public final class MessageWriter {

	private static final Log logger = LogFactory.getLog(MessageWriter.class);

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
	 * The uncommitted messages, including those of the commit in flight.
	 */
	private final Deque<Pending> waiting = new ArrayDeque<>();

	private final CoalescingTask writeTask;

	private final RateLimitedLog warnings;

	private final AtomicLong losses = new AtomicLong();

	private long waitingBytes;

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
	 * Queue a message for the next commit.
	 * @return a stage that completes with whether the message was committed, and fails if
	 * the outcome is unknown
	 */
	CompletionStage<Boolean> add(NewMessage message) {
		Pending pending = new Pending(message, this.context.now());
		synchronized (this) {
			if (this.waitingBytes >= MAX_WAITING_BYTES) {
				throw new MailboxFullException(this.context.hubId(), message.processId(),
						"%,d durable messages of hub '%s' wait for the process store on this node: wait for them before you send more"
							.formatted(this.waiting.size(), this.context.hubId()));
			}
			this.waiting.add(pending);
			this.waitingBytes += pending.size();
		}
		this.writeTask.trigger();
		return pending.committed;
	}

	/**
	 * Return a stage that completes when the messages sent so far have been committed or
	 * have failed permanently.
	 */
	CompletionStage<?> flush() {
		return CompletableFuture
			.allOf(all().stream().map((pending) -> pending.committed).toArray(CompletableFuture[]::new))
			.exceptionally((failure) -> null);
	}

	/**
	 * Return a counter that increases whenever this writer gives up on committing
	 * messages. Callers compare two readings to find out whether a message may have been
	 * lost in between.
	 */
	long losses() {
		return this.losses.get();
	}

	private CompletionStage<?> write() {
		List<Pending> batch = nextBatch();
		if (batch.isEmpty()) {
			return CompletableFuture.completedStage(null);
		}
		return this.table
			.change((store, hub) -> store.add(hub, batch.stream().map((pending) -> pending.message).toList()))
			.handle((done, failure) -> {
				if (failure == null) {
					resize(2 * this.batchSize);
					take(batch).forEach((pending) -> pending.committed.complete(true));
				}
				this.writeTask.trigger();
				return failure != null && failed(batch, FailureCode.unwrap(failure));
			})
			.thenCompose((pause) -> pause ? this.context.retry(BACKOFF, () -> CompletableFuture.completedStage(null))
					: CompletableFuture.completedStage(null));
	}

	private synchronized List<Pending> nextBatch() {
		List<Pending> batch = new ArrayList<>();
		long bytes = 0;
		for (Iterator<Pending> all = this.waiting.iterator(); all.hasNext() && batch.size() < this.batchSize
				&& bytes < MAX_BATCH_BYTES;) {
			Pending next = all.next();
			batch.add(next);
			bytes += next.size();
		}
		return batch;
	}

	private synchronized void resize(int size) {
		this.batchSize = Math.min(size, MAX_BATCH);
	}

	/**
	 * Handle a failed commit by failing the messages that must not be retried.
	 * @return whether to back off before the next commit
	 */
	private boolean failed(List<Pending> batch, Throwable failure) {
		if (failure instanceof EntryRefusedException && batch.size() > 1) {
			resize(batch.size() / 2);
			return false;
		}
		if (failure instanceof StoreRefusedException) {
			failPermanently(batch, failure);
			return false;
		}
		if (failure instanceof UncertainCommitException) {
			batch.forEach((pending) -> pending.uncertain = true);
		}
		long now = this.context.now();
		failPermanently(all().stream()
			.filter((pending) -> this.table.isClosed() || now - pending.since > RETRY_TIMEOUT.toNanos()
					|| (pending.uncertain && pending.message.key() == null))
			.toList(), failure);
		return true;
	}

	/**
	 * Fail the uncommitted messages because the hub has stopped.
	 */
	void close() {
		List<Pending> left = all();
		left.forEach((pending) -> pending.uncertain = true);
		failPermanently(left, new IllegalStateException("The hub has stopped on this node"));
	}

	private void failPermanently(List<Pending> messages, Throwable failure) {
		this.losses.addAndGet(messages.size());
		for (Pending pending : take(messages)) {
			// Log the loss, because the sender may ignore the returned future
			this.warnings
				.warn(() -> "Hub '%s' %s the durable message %s to process '%s': %s".formatted(this.context.hubId(),
						pending.uncertain ? "may not have stored" : "could not store", pending.message.name(),
						pending.message.processId(), ErrorText.withRoot(failure)));
			if (pending.uncertain) {
				pending.committed.completeExceptionally(failure);
			}
			else {
				pending.committed.complete(false);
			}
		}
	}

	private synchronized List<Pending> all() {
		return List.copyOf(this.waiting);
	}

	/**
	 * Remove messages from the queue, and return those that were still in it. The search
	 * is cheap because they are near the head.
	 */
	private synchronized List<Pending> take(List<Pending> messages) {
		List<Pending> taken = messages.stream().filter(this.waiting::remove).toList();
		taken.forEach((pending) -> this.waitingBytes -= pending.size());
		return taken;
	}

	private static final class Pending {

		private final CompletableFuture<Boolean> committed = new CompletableFuture<>();

		/**
		 * Whether the message was part of a commit whose outcome is unknown.
		 */
		private volatile boolean uncertain;

		private final NewMessage message;

		private final long since;

		Pending(NewMessage message, long since) {
			this.message = message;
			this.since = since;
		}

		int size() {
			return this.message.body().length + OVERHEAD;
		}

	}

}
