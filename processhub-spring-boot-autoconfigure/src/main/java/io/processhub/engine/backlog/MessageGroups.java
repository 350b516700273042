/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.backlog;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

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
import io.processhub.supervisor.definition.TaskType;

/**
 * Groups the unhandled durable messages of a hub by status and error. Counts them with a
 * {@link BacklogCounter}. Messages are read in pages, so that no SQL statement takes long
 * even on a large table.
 */
public final class MessageGroups {

	private static final int PAGE = 1000;

	private static final List<MessageStatus> STORED = List.of(MessageStatus.FAILED, MessageStatus.DELAYED,
			MessageStatus.WAITING);

	private final HubContext context;

	private final MessageTable table;

	private final MessageNotifier notifier;

	private volatile Backlog last = Backlog.UNKNOWN;

	private @Nullable CompletableFuture<Backlog> counting;

	private long countedAt;

	private volatile long finishedAt;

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

	public boolean isLastOlderThan(Duration age) {
		return this.context.now() - this.finishedAt > age.toNanos();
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
			current = count().thenApply((backlog) -> {
				this.last = backlog;
				this.finishedAt = this.context.now();
				return backlog;
			}).toCompletableFuture();
			this.counting = current;
		}
		return current;
	}

	private CompletionStage<Backlog> count() {
		BacklogCounter counter = new BacklogCounter(this.context.types().values(), this.notifier::isStuck);
		CompletionStage<Boolean> complete = CompletableFuture.completedStage(true);
		for (MessageStatus status : STORED) {
			complete = complete
				.thenCompose((before) -> scan(status, ScanPosition.START, counter).thenApply((all) -> before && all));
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
	 * Discard the last count, because many messages have been changed.
	 */
	public synchronized void forget() {
		this.counting = null;
	}

	/**
	 * Count the messages that have the given status, one page at a time. The counter runs
	 * on the threads that access the store.
	 * @return {@code false} if the scan was aborted because the table has been closed
	 */
	private CompletionStage<Boolean> scan(MessageStatus status, ScanPosition from, BacklogCounter counter) {
		if (this.table.isClosed()) {
			return CompletableFuture.completedStage(false);
		}
		return this.table.queryForCaller((store, hub) -> visitPage(store, status, from, counter))
			.thenComposeAsync((next) -> next.isPresent() ? scan(status, next.get(), counter)
					: CompletableFuture.completedStage(true), this.context.background());
	}

	private Optional<ScanPosition> visitPage(MessageStore store, MessageStatus status, ScanPosition from,
			BacklogCounter counter) {
		List<MessageInfo> page = from.read(store, this.context.hubId(), status, null, PAGE);
		for (MessageInfo message : page) {
			ScanPosition next = counter.add(message);
			if (!ScanPosition.after(message).equals(next)) {
				return Optional.ofNullable(next);
			}
		}
		return (page.size() < PAGE) ? Optional.empty() : Optional.of(ScanPosition.after(page.get(PAGE - 1)));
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

		/**
		 * Read the messages that follow this position. Blocks.
		 * @param recipient the only process or task whose messages are read, or
		 * {@code null} for all
		 */
		List<MessageInfo> read(MessageStore store, String hub, MessageStatus status, @Nullable String recipient,
				int size) {
			if (recipient == null) {
				return readAll(store, hub, status, size);
			}
			// The queues of a task are scanned after the process with the same name
			String queues = TaskType.PREFIX + recipient + ":";
			boolean inQueues = this.processId.startsWith(queues);
			List<MessageInfo> page = new ArrayList<>(inQueues ? List.of()
					: store.listOf(hub, status, recipient, Objects.requireNonNullElse(this.messageId, 0L), size));
			if (page.size() < size) {
				ScanPosition from = inQueues ? this : new ScanPosition(queues, 0L);
				from.readAll(store, hub, status, size - page.size())
					.stream()
					.takeWhile((message) -> message.processId().startsWith(queues))
					.forEach(page::add);
			}
			return page;
		}

		private List<MessageInfo> readAll(MessageStore store, String hub, MessageStatus status, int size) {
			List<MessageInfo> page = new ArrayList<>((this.messageId != null)
					? store.listOf(hub, status, this.processId, this.messageId, size) : List.of());
			if (page.size() < size) {
				page.addAll(store.listAfter(hub, status, this.processId, size - page.size()));
			}
			return page;
		}

	}

}
