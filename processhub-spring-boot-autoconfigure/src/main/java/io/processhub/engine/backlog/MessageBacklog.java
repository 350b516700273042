/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.backlog;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletionStage;

import org.springframework.util.Assert;

import io.processhub.MessageInfo;
import io.processhub.MessageQuery;
import io.processhub.MessageStatus;
import io.processhub.StoredPage;
import io.processhub.diagnostics.BulkRequest;
import io.processhub.diagnostics.OperatorAction;
import io.processhub.engine.messages.MessageNotifier;
import io.processhub.engine.messages.MessageTable;
import io.processhub.engine.messages.OperatorEntries;
import io.processhub.engine.messages.WorkflowMessages;
import io.processhub.store.MessageStore;

/**
 * Lists, redrives and drops the durable messages that have not been handled.
 */
public final class MessageBacklog {

	/**
	 * The maximum number of chunks of rows that are read to fill one page of a listing. A
	 * page may need several chunks, because the table does not distinguish waiting
	 * messages from undeliverable ({@code STUCK}) ones, so the rows are filtered in
	 * memory.
	 */
	private static final int MAX_PARTS = 50;

	private static final long AFTER_ALL = 999_999_999_999_999_999L;

	private final MessageTable table;

	private final MessageNotifier notifier;

	private final WorkflowMessages messages;

	public MessageBacklog(WorkflowMessages messages, MessageNotifier notifier) {
		this.messages = messages;
		this.table = messages.table();
		this.notifier = notifier;
	}

	public CompletionStage<StoredPage<MessageInfo>> list(MessageQuery query) {
		Position from = Position.of(query);
		return this.table.queryForCaller((store, hub) -> list(store, hub, query, from));
	}

	private StoredPage<MessageInfo> list(MessageStore store, String hub, MessageQuery query, Position from) {
		MessageStatus stored = (query.status() == MessageStatus.STUCK) ? MessageStatus.WAITING : query.status();
		int limit = query.limit() + 1;
		List<MessageInfo> found = new ArrayList<>();
		Position at = from;
		for (int part = 0; part < MAX_PARTS; part++) {
			List<MessageInfo> rows = new ArrayList<>(store.listOf(hub, stored, at.processId(), at.id(), limit));
			if (rows.size() < limit && query.processId() == null) {
				rows.addAll(store.listAfter(hub, stored, at.processId(), limit));
			}
			for (MessageInfo row : rows) {
				boolean wanted = status(row) == query.status();
				if (wanted && found.size() == query.limit()) {
					return new StoredPage<>(found, at.toString());
				}
				if (wanted) {
					found.add(new MessageInfo(row.id(), row.processId(), row.name(), row.key(), query.status(),
							row.sentAt(), row.dueAt(), row.attempts(), row.error(), row.starts()));
				}
				// Advance the cursor. WAITING or STUCK is decided per process, so if this
				// row has the wrong status, skip all remaining messages of its process
				at = new Position(row.processId(), wanted ? row.id() : AFTER_ALL);
			}
			if (rows.size() < limit) {
				return new StoredPage<>(found, null);
			}
		}
		return new StoredPage<>(found, at.toString());
	}

	private MessageStatus status(MessageInfo row) {
		return (row.status() == MessageStatus.WAITING && this.notifier.isStuck(row.processId())) ? MessageStatus.STUCK
				: row.status();
	}

	public CompletionStage<Boolean> repeat(long id) {
		return this.table.queryForCaller((store, hub) -> store.repeat(hub, id)).thenApply((process) -> {
			process.ifPresent(this.notifier::notifyRecipients);
			return process.isPresent();
		});
	}

	public CompletionStage<Boolean> drop(long id) {
		return this.table.queryForCaller((store, hub) -> this.messages.drop(store, hub, id, true))
			.thenCompose((dropped) -> this.messages.deletions()
				.announce(dropped ? List.of(id) : List.of())
				.thenApply((announced) -> dropped));
	}

	/**
	 * Redrive or drop one batch of a bulk operation. Blocks.
	 * @return the number of changed messages
	 */
	int changeAll(MessageStore store, String hub, BulkRequest request, List<MessageInfo> batch) {
		List<Long> ids = batch.stream().map(MessageInfo::id).toList();
		OperatorEntries journals = new OperatorEntries(this.messages);
		if (request.action() == BulkRequest.Action.DROP) {
			return journals
				.changeAll(hub, ids, new OperatorAction("drop-message", null, request.operator()),
						() -> this.messages.dropDeadLetters(store, hub, ids))
				.size();
		}
		Set<Long> repeated = journals.changeAll(hub, ids,
				new OperatorAction("repeat-message", null, request.operator()),
				() -> store.repeatAll(hub, request.status(), ids));
		batch.stream().map(MessageInfo::processId).distinct().forEach(this.notifier::notifyRecipients);
		return repeated.size();
	}

	/**
	 * The cursor of a listing, which identifies the message after which the next page
	 * begins.
	 */
	private record Position(String processId, long id) {

		static Position of(MessageQuery query) {
			String cursor = query.cursor();
			if (cursor == null) {
				return new Position(Objects.requireNonNullElse(query.processId(), ""), 0);
			}
			String[] parts = cursor.split(":", 2);
			Assert.isTrue(parts.length == 2 && parts[0].matches("\\d{1,18}"),
					"'cursor' must be the 'next' of a page of messages");
			return new Position(Objects.requireNonNullElse(query.processId(), parts[1]), Long.parseLong(parts[0]));
		}

		@Override
		public String toString() {
			return this.id + ":" + this.processId;
		}

	}

}
