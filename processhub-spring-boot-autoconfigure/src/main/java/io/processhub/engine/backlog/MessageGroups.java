/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.backlog;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;

import org.jspecify.annotations.Nullable;

import io.processhub.MessageInfo;
import io.processhub.MessageStatus;
import io.processhub.diagnostics.Backlog;
import io.processhub.engine.messages.MessageNotifier;
import io.processhub.engine.messages.MessageTable;
import io.processhub.engine.protocol.FailureCode;
import io.processhub.engine.support.HubContext;
import io.processhub.logging.ErrorText;
import io.processhub.store.MessageStore;
import io.processhub.store.WorkflowMessageStore;

/**
 * Groups the unhandled durable messages of a hub by status and error. Counts them with a
 * {@link BacklogCounter}, and retries a group of dead letters or delayed messages on
 * request. Messages are read in pages, so that no SQL statement takes long even on a
 * large table.
 */
public final class MessageGroups {

	private static final int PAGE = 1000;

	/**
	 * The page size when a group is retried. It is smaller than {@link #PAGE} because
	 * each retried message needs its own database commit.
	 */
	private static final int RETRY_PAGE = 100;

	private static final List<MessageStatus> STORED = List.of(MessageStatus.FAILED, MessageStatus.DELAYED,
			MessageStatus.WAITING);

	private final HubContext context;

	private final MessageTable table;

	private final MessageNotifier notifier;

	private volatile Backlog last = Backlog.UNKNOWN;

	private @Nullable CompletableFuture<Backlog> counting;

	private long countedAt;

	private volatile @Nullable BacklogCounter lastCounter;

	public MessageGroups(HubContext context, MessageTable table, MessageNotifier notifier) {
		this.context = context;
		this.table = table;
		this.notifier = notifier;
	}

	/**
	 * Return the result of the last completed count.
	 */
	public Backlog last() {
		return this.last;
	}

	/**
	 * Count the messages in each group. A count that is in progress or recent enough is
	 * reused.
	 * @param maxAge how old a reused result may be
	 * @return completes with the groups, or with a {@code Backlog} that holds the error
	 * if the store could not be read
	 */
	public synchronized CompletionStage<Backlog> count(Duration maxAge) {
		CompletableFuture<Backlog> current = this.counting;
		if (current == null || (current.isDone() && this.context.now() - this.countedAt >= maxAge.toNanos())) {
			this.countedAt = this.context.now();
			current = count().thenApply((backlog) -> this.last = backlog).toCompletableFuture();
			this.counting = current;
		}
		return current;
	}

	private CompletionStage<Backlog> count() {
		BacklogCounter counter = new BacklogCounter(this.context.types().values(), this.notifier::isStuck);
		CompletionStage<Boolean> complete = CompletableFuture.completedStage(true);
		for (MessageStatus status : STORED) {
			complete = complete.thenCompose(
					(before) -> scan(status, ScanPosition.START, PAGE, (store, message) -> counter.add(message))
						.thenApply((all) -> before && all));
		}
		complete = complete.thenCompose((all) -> this.table.queryForCaller((store, hub) -> {
			counter.readPauses(store, hub);
			return all;
		}));
		return complete.handle((all, failure) -> {
			if (failure != null) {
				return new Backlog(List.of(), List.of(), false, ErrorText.message(FailureCode.unwrap(failure)));
			}
			Backlog backlog = counter.finish(all, this.lastCounter, this.context.scheduler());
			this.lastCounter = counter;
			return backlog;
		});
	}

	/**
	 * Retry the messages of a group by making them due immediately.
	 * @return the number of retried messages
	 */
	public CompletionStage<Long> retry(Backlog.Key group) {
		AtomicLong retried = new AtomicLong();
		MessageStatus status = (group.status() == Backlog.Status.DEAD) ? MessageStatus.FAILED : MessageStatus.DELAYED;
		return lastId(status).thenCompose((lastId) -> scan(status, ScanPosition.START, RETRY_PAGE, (store, message) -> {
			if (message.id() <= lastId && group.equals(Backlog.Key.of(message))
					&& store.repeat(this.context.hubId(), message.id()).isPresent()) {
				retried.incrementAndGet();
				this.notifier.notifyRecipients(message.processId());
			}
			return ScanPosition.after(message);
		})).whenComplete((all, failure) -> forget()).thenApply((all) -> retried.get());
	}

	/**
	 * Return the highest id that a redrive covers. A request that fails again returns as
	 * a dead letter with a higher id, and must not be retried once more.
	 */
	private CompletionStage<Long> lastId(MessageStatus status) {
		return this.table
			.queryForCaller(
					(store, hub) -> (store instanceof WorkflowMessageStore workflows) ? workflows.lastMessageId() : 0L)
			.thenCompose((id) -> (id != 0) ? CompletableFuture.completedStage(id) : scanForLastId(status));
	}

	private CompletionStage<Long> scanForLastId(MessageStatus status) {
		AtomicLong lastId = new AtomicLong();
		return scan(status, ScanPosition.START, PAGE, (store, message) -> {
			lastId.accumulateAndGet(message.id(), Math::max);
			return ScanPosition.after(message);
		}).thenApply((all) -> lastId.get());
	}

	private synchronized void forget() {
		this.counting = null;
	}

	/**
	 * Visit the messages that have the given status, one page at a time. The visitor runs
	 * on the threads that access the store.
	 * @return {@code false} if the scan was aborted because the table has been closed
	 */
	private CompletionStage<Boolean> scan(MessageStatus status, ScanPosition from, int size, Visitor visitor) {
		if (this.table.isClosed()) {
			return CompletableFuture.completedStage(false);
		}
		return this.table.queryForCaller((store, hub) -> visitPage(store, status, from, size, visitor))
			.thenComposeAsync((next) -> next.isPresent() ? scan(status, next.get(), size, visitor)
					: CompletableFuture.completedStage(true), this.context.background());
	}

	private Optional<ScanPosition> visitPage(MessageStore store, MessageStatus status, ScanPosition from, int size,
			Visitor visitor) {
		String hub = this.context.hubId();
		List<MessageInfo> page = new ArrayList<>((from.messageId() != null)
				? store.listOf(hub, status, from.processId(), from.messageId(), size) : List.of());
		if (page.size() < size) {
			page.addAll(store.listAfter(hub, status, from.processId(), size - page.size()));
		}
		for (MessageInfo message : page) {
			ScanPosition next = visitor.visit(store, message);
			if (!ScanPosition.after(message).equals(next)) {
				return Optional.ofNullable(next);
			}
		}
		return (page.size() < size) ? Optional.empty() : Optional.of(ScanPosition.after(page.get(size - 1)));
	}

	/**
	 * The position after a message, or after all messages of a process.
	 *
	 * @param processId the id of the process
	 * @param messageId the id of the message, or {@code null} for all messages
	 */
	record ScanPosition(String processId, @Nullable Long messageId) {

		static final ScanPosition START = afterProcess("");

		static ScanPosition after(MessageInfo message) {
			return new ScanPosition(message.processId(), message.id());
		}

		static ScanPosition afterProcess(String processId) {
			return new ScanPosition(processId, null);
		}

	}

	@FunctionalInterface
	private interface Visitor {

		/**
		 * Visit a message.
		 * @return the position at which the scan continues, or {@code null} to end the
		 * scan
		 */
		@Nullable ScanPosition visit(MessageStore store, MessageInfo message);

	}

}
