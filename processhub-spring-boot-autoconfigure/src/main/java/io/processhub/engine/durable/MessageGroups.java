/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.durable;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;

import org.jspecify.annotations.Nullable;

import io.processhub.MessageInfo;
import io.processhub.MessageStatus;
import io.processhub.diagnostics.Backlog;
import io.processhub.engine.protocol.FailureCode;
import io.processhub.engine.support.HubContext;
import io.processhub.logging.ErrorText;
import io.processhub.store.MessageStore;

/**
 * Groups the unhandled durable messages of a hub by status and error. Counts up to 20,000
 * messages for each status in the table, and retries a group of dead letters or delayed
 * messages on request. Messages are read in pages, so that no SQL statement takes long
 * even on a large table.
 */
public final class MessageGroups {

	private static final int PAGE = 1000;

	/**
	 * The maximum number of pages that are counted for each status.
	 */
	private static final int MAX_PAGES = 20;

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
		Map<Backlog.Key, Backlog.Group> groups = new HashMap<>();
		CompletionStage<Boolean> complete = CompletableFuture.completedStage(true);
		for (MessageStatus status : STORED) {
			complete = complete.thenCompose((before) -> scan(status, null, PAGE, MAX_PAGES, (store, message) -> {
				Backlog.Key key = keyOf(message);
				if (key != null) {
					groups.merge(key, new Backlog.Group(key, 1, message), Backlog.Group::plus);
				}
			}).thenApply((all) -> before && all));
		}
		return complete.handle((all, failure) -> (failure != null)
				? new Backlog(List.of(), false, ErrorText.message(FailureCode.unwrap(failure)))
				: new Backlog(groups.values()
					.stream()
					.sorted(Comparator.comparingLong((Backlog.Group group) -> -group.count())
						.thenComparingLong((group) -> group.oldest().id()))
					.toList(), all, null));
	}

	private Backlog.@Nullable Key keyOf(MessageInfo message) {
		return (message.status() == MessageStatus.WAITING && this.notifier.isStuck(message.processId()))
				? new Backlog.Key(Backlog.Status.STUCK, message.name(), "") : Backlog.Key.of(message);
	}

	/**
	 * Retry the messages of a group by making them due immediately.
	 * @return the number of retried messages
	 */
	public CompletionStage<Long> retry(Backlog.Key group) {
		AtomicLong retried = new AtomicLong();
		MessageStatus status = (group.status() == Backlog.Status.DEAD) ? MessageStatus.FAILED : MessageStatus.DELAYED;
		return scan(status, null, RETRY_PAGE, Integer.MAX_VALUE, (store, message) -> {
			if (group.equals(Backlog.Key.of(message)) && store.repeat(this.context.hubId(), message.id()).isPresent()) {
				retried.incrementAndGet();
				this.notifier.notifyRecipients(message.processId());
			}
		}).whenComplete((all, failure) -> forget()).thenApply((all) -> retried.get());
	}

	private synchronized void forget() {
		this.counting = null;
	}

	/**
	 * Apply an action to the messages that have the given status, one page at a time. The
	 * action runs on the threads that access the store.
	 * @param after the last message of the previous page
	 * @return whether all messages have been visited
	 */
	private CompletionStage<Boolean> scan(MessageStatus status, @Nullable MessageInfo after, int size, int pages,
			BiConsumer<MessageStore, MessageInfo> action) {
		if (pages == 0 || this.table.isClosed()) {
			return CompletableFuture.completedStage(false);
		}
		return this.table.queryForCaller((store, hub) -> {
			List<MessageInfo> page = new ArrayList<>(
					(after != null) ? store.listOf(hub, status, after.processId(), after.id(), size) : List.of());
			if (page.size() < size) {
				page.addAll(store.listAfter(hub, status, (after != null) ? after.processId() : "", size - page.size()));
			}
			page.forEach((message) -> action.accept(store, message));
			return page;
		})
			.thenComposeAsync((page) -> (page.size() < size) ? CompletableFuture.completedStage(true)
					: scan(status, page.get(size - 1), size, pages - 1, action), this.context.background());
	}

}
