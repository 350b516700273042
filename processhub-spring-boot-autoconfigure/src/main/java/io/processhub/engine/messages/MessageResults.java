/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.messages;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

import org.apache.commons.logging.Log;

import org.springframework.util.StringUtils;

import io.processhub.engine.protocol.FailureCode;
import io.processhub.engine.support.CoalescingTask;
import io.processhub.engine.support.HubContext;
import io.processhub.logging.ErrorText;
import io.processhub.logging.EscapingLog;
import io.processhub.logging.RateLimitedLog;
import io.processhub.observation.HubMonitor;
import io.processhub.store.CompletedMessage;
import io.processhub.store.EntryLockedException;
import io.processhub.store.EntryRefusedException;
import io.processhub.store.MessageStore;
import io.processhub.store.NewMessage;
import io.processhub.supervisor.DurableDelivery.Result;
import io.processhub.supervisor.definition.TaskType;

/**
 * Records the outcomes of durable messages in the store, except for outcomes that were
 * already committed together with the state of the process.
 */
public final class MessageResults {

	private static final Log logger = EscapingLog.of(MessageResults.class);

	private final Queue<Delivery> handled = new ConcurrentLinkedQueue<>();

	/**
	 * The deliveries whose results have not been recorded yet.
	 */
	private final Set<Delivery> open = ConcurrentHashMap.newKeySet();

	private final CoalescingTask removalTask;

	private final RateLimitedLog warnings;

	private final HubContext context;

	private final MessageTable table;

	private final MessageWriter writer;

	private final HubMonitor monitor;

	private final WorkflowMessages messages;

	/**
	 * Tests whether the instance with a process id and an epoch is ahead of its row.
	 * Blocks.
	 */
	private final BiPredicate<String, Long> aheadOfRow;

	public MessageResults(HubContext context, WorkflowMessages messages, MessageWriter writer, HubMonitor monitor,
			BiPredicate<String, Long> aheadOfRow) {
		this.aheadOfRow = aheadOfRow;
		this.context = context;
		this.messages = messages;
		this.table = messages.table();
		this.writer = writer;
		this.monitor = monitor;
		this.removalTask = new CoalescingTask(context.background(), "Removing messages", this::removeHandled);
		this.warnings = new RateLimitedLog(logger, context.scheduler()::nanoTime);
		writer.onRefusal((refused) -> this.open.forEach((delivery) -> delivery.refused(refused)));
	}

	/**
	 * Record the result of a delivery attempt in the store.
	 * @return a stage that completes with {@code true} when the success or failure has
	 * been stored, or with {@code false} if the message was not handled and must be
	 * delivered again
	 */
	public CompletionStage<Boolean> record(ReceivedMessage message, CompletionStage<Result> result) {
		Delivery delivery = new Delivery(message, this.writer.losses(), this.writer.sent());
		this.open.add(delivery);
		this.messages.deletions().track(message.id());
		return result
			.handle((done, failure) -> (failure != null) ? fail(message, FailureCode.unwrap(failure))
					: finish(delivery, done))
			.thenCompose((recorded) -> recorded)
			.whenComplete((recorded, failure) -> {
				this.open.remove(delivery);
				this.messages.deletions().untrack(message.id());
			});
	}

	private CompletionStage<Boolean> finish(Delivery delivery, Result result) {
		if (result == Result.UNHANDLED) {
			return delivery.message.whenRedeliverable().thenApply((ready) -> false);
		}
		if (result == Result.UNCLAIMED) {
			return changeUnlessStale(delivery.message,
					(store, hub) -> this.messages.discard(hub, delivery.message.stored(), delivery.message.document()));
		}
		this.monitor.durableMessageHandled();
		if (result == Result.COMMITTED) {
			return CompletableFuture.completedStage(true);
		}

		delivery.sentAfter = this.writer.sent();
		enqueue(delivery);
		return delivery.done;
	}

	private void enqueue(Delivery delivery) {
		this.handled.add(delivery);
		this.removalTask.trigger();
	}

	private CompletionStage<?> removeHandled() {
		List<Delivery> batch = Stream.generate(this.handled::poll).takeWhile(Objects::nonNull).toList();
		return this.writer.flush((locked) -> false).thenCompose((flushed) -> remove(batch));
	}

	/**
	 * Remove handled messages from the store. A message is not removed if this node has
	 * failed to store an outgoing durable message that its handler may have sent. A
	 * failed attempt is recorded instead, so that the handler runs again.
	 */
	private CompletionStage<?> remove(List<Delivery> batch) {
		List<Entry> safe = new ArrayList<>();
		for (Delivery each : batch) {
			CompletableFuture<?> unlocked = this.writer.flushLocked(each::mayHaveSent);
			if (!unlocked.isDone()) {
				unlocked.thenRun(() -> enqueue(each));
			}
			else if (each.sendRefused || each.losses != this.writer.losses()) {
				each.follow(fail(each.message, new UnrecordedResultException(
						"A durable message that its handler may have sent was not stored", null)));
			}
			else {
				safe.add(new Entry(each, each.message.toCompleted()));
			}
		}
		CompletableFuture<Void> locked = new CompletableFuture<>();
		CompletionStage<?> removed = remove(safe, locked);
		// The next batch does not wait for locked rows
		return CompletableFuture.anyOf(removed.toCompletableFuture(), locked);
	}

	/**
	 * Remove messages and store their replies, with retries.
	 * @param locked completed if the batch meets a lock
	 */
	private CompletionStage<List<Boolean>> remove(List<Entry> entries, CompletableFuture<Void> locked) {
		return this.table.changeInParts(entries, (store, some) -> {
			try {
				remove(store, some.stream().map(Entry::completed).toList());
			}
			catch (EntryLockedException ex) {
				locked.complete(null);
				throw ex;
			}
		}, (part) -> {
			Throwable failure = part.failure();
			if (failure instanceof EntryRefusedException) {
				Delivery refused = part.entries().get(0).delivery();
				refused.follow(
						fail(refused.message, new UnrecordedResultException("The store refused the reply", failure)));
			}
			else if (failure != null && !this.table.isClosed()) {
				return this.table.retry(failure, () -> remove(part.entries(), locked));
			}
			else {
				part.entries().forEach((each) -> each.delivery().done.complete(failure == null));
			}
			return CompletableFuture.completedStage(List.of());
		});
	}

	private void remove(MessageStore store, List<CompletedMessage> completed) {
		if (completed.stream().allMatch((each) -> each.outcome() == null)) {
			store.remove(this.context.hubId(), completed.stream().map(CompletedMessage::message).toList());
		}
		else {
			this.messages.replace(this.context.hubId(), completed);
		}
	}

	/**
	 * Return a stage that completes when the messages handled so far have been removed.
	 */
	public CompletionStage<Void> flush() {
		return this.removalTask.isRunning() ? this.removalTask.trigger() : CompletableFuture.completedStage(null);
	}

	private CompletionStage<Boolean> fail(ReceivedMessage message, Throwable error) {
		int attempts = message.attempt();
		Duration delay = message.delayAfter(error);
		CompletedMessage reported = (delay == null) ? message.toFailed(error) : null;
		Instant retryAt = (delay != null) ? this.table.now().plus(delay) : null;
		String text = ErrorText.withRoot(error);
		boolean expected = reported != null && message.isFailureExpected();
		this.monitor.durableMessageFailed(delay == null && !expected);
		// A refusal that the requester handles, such as a declined card, needs no
		// attention
		if (!expected || !message.isTerminal(error)) {
			String next = (delay != null) ? "retrying in " + delay.toMillis() + " ms"
					: (reported != null) ? "the failure is reported to its requester" : "it is kept as failed";
			this.warnings.warn(() -> "%s of hub '%s' could not handle the durable message %s at attempt %d; %s: %s"
				.formatted(StringUtils.capitalize(TaskType.describe(message.processId())), this.context.hubId(),
						message.describe(), attempts, next, text),
					(attempts == 1 || delay == null) ? error : null);
		}
		Journals journals = this.messages.journals();
		List<NewMessage> ofRecipient = journals.failureForRecipient(message, error);
		List<NewMessage> entries = new ArrayList<>(ofRecipient);
		entries.addAll(journals.failureForRequester(message, error));
		return changeUnlessStale(message, (store, hub) -> {
			if (reported == null || !reportFailure(hub, reported, ofRecipient)) {
				MessageTable.writeError(text, error.getClass().getName(), entries.isEmpty()
						? (stored) -> store.fail(hub, message.stored(), attempts, stored, retryAt)
						: (stored) -> journals.store().fail(hub, message.stored(), attempts, stored, retryAt, entries));
			}
		});
	}

	/**
	 * Store a result that no save of the recipient covers, unless the recipient has
	 * derived that result from changes that the database has lost.
	 * @return a stage of whether the result has been stored
	 */
	private CompletionStage<Boolean> changeUnlessStale(ReceivedMessage message,
			BiConsumer<MessageStore, String> change) {
		AtomicBoolean stale = new AtomicBoolean();
		return this.table.changeWithRetries((store, hub) -> {
			stale.set(message.storeEpoch() != 0 && this.aheadOfRow.test(message.processId(), message.storeEpoch()));
			if (!stale.get()) {
				change.accept(store, hub);
			}
		}).thenApply((done) -> !stale.get());
	}

	/**
	 * Replace a request with its failure. Blocks.
	 * @return {@code false} if the store refuses the failure
	 */
	private boolean reportFailure(String hub, CompletedMessage reported, List<NewMessage> journalEntries) {
		try {
			if (this.messages.replace(hub, List.of(reported)).get(0)) {
				this.messages.journals().append(journalEntries);
			}
			return true;
		}
		catch (EntryRefusedException ex) {
			this.warnings
				.warn(() -> "Hub '%s' keeps the request %d as a dead letter, because the store refused its failure"
					.formatted(hub, reported.message().id()), ex);
			return false;
		}
	}

	/**
	 * One attempt to deliver a message, until its result has been recorded.
	 */
	private static final class Delivery {

		private final CompletableFuture<Boolean> done = new CompletableFuture<>();

		private final ReceivedMessage message;

		/**
		 * The value of {@link MessageWriter#losses()} before the message was handled.
		 */
		private final long losses;

		/**
		 * The value of {@link MessageWriter#sent()} before the message was handled.
		 */
		private final long sentBefore;

		private volatile long sentAfter = Long.MAX_VALUE;

		private volatile boolean sendRefused;

		Delivery(ReceivedMessage message, long losses, long sentBefore) {
			this.message = message;
			this.losses = losses;
			this.sentBefore = sentBefore;
		}

		void refused(QueuedMessage sent) {
			if (mayHaveSent(sent)) {
				this.sendRefused = true;
			}
		}

		/**
		 * Return whether the handler may have sent a message, either itself or on another
		 * thread.
		 */
		boolean mayHaveSent(QueuedMessage sent) {
			return sent.number >= this.sentBefore && sent.number < this.sentAfter
					&& (sent.sender == null || sent.sender.equals(this.message.processId()));
		}

		void follow(CompletionStage<?> recorded) {
			recorded.whenComplete((result, failure) -> this.done.complete(failure == null));
		}

	}

	private record Entry(Delivery delivery, CompletedMessage completed) {
	}

}
