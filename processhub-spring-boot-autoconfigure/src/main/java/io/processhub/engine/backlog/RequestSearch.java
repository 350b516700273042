/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.backlog;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

import io.processhub.MessageInfo;
import io.processhub.MessageStatus;
import io.processhub.diagnostics.RequestSummary;
import io.processhub.engine.messages.MessageOrigins;
import io.processhub.engine.messages.MessageTable;
import io.processhub.engine.messages.ParkedRequests;

/**
 * A search for the durable messages of open requests. The table has no index of request
 * ids, because every request would pay for it. Instead, the search reads the heads of the
 * queues in which a request can be. In a longer queue, a binary search skips the messages
 * that were sent before the request. Blocks.
 */
final class RequestSearch {

	private static final int HEAD_SIZE = 100;

	private static final int PAGE_SIZE = 500;

	/**
	 * The tolerance of the binary search. Ids are assigned at the commit, so they are
	 * only roughly in the order in which the messages were sent.
	 */
	private static final Duration DISORDER = Duration.ofSeconds(1);

	private final Map<String, MessageInfo> found = new HashMap<>();

	/**
	 * The queues whose heads have been read, each with the rest that remains.
	 */
	private final Map<Cursor, Optional<Cursor>> heads = new HashMap<>();

	private final MessageTable table;

	private final String hub;

	private final String requester;

	private final BooleanSupplier hasTime;

	RequestSearch(MessageTable table, String hub, String requester, BooleanSupplier hasTime) {
		this.table = table;
		this.hub = hub;
		this.requester = requester;
		this.hasTime = hasTime;
	}

	/**
	 * Return the messages that were found in time, by request id.
	 * @param requests the requests, oldest first
	 */
	Map<String, MessageInfo> run(List<RequestSummary> requests) {
		// A long queue must not use up the time of the requests in short ones
		for (RequestSummary request : requests) {
			if (this.heads.isEmpty() || this.hasTime.getAsBoolean()) {
				readHeads(request);
			}
		}
		requests.forEach(this::readRest);
		return this.found;
	}

	private List<Cursor> queuesOf(RequestSummary request) {
		return Stream.of(request.recipient(), this.requester, ParkedRequests.queueOf(request.recipient()))
			.flatMap((id) -> MessageInspector.STORED_STATUSES.stream().map((status) -> new Cursor(id, status, 0)))
			.toList();
	}

	private void readHeads(RequestSummary request) {
		for (Cursor queue : queuesOf(request)) {
			if (!this.found.containsKey(request.id())) {
				this.heads.computeIfAbsent(queue, (head) -> read(head, HEAD_SIZE, request.sentAt()));
			}
		}
	}

	private void readRest(RequestSummary request) {
		Deque<Cursor> cursors = new ArrayDeque<>();
		for (Cursor queue : queuesOf(request)) {
			if (isWanted(request)) {
				this.heads.getOrDefault(queue, Optional.empty())
					.flatMap((rest) -> read(seek(rest, request.sentAt().minus(DISORDER)), PAGE_SIZE, request.sentAt()))
					.ifPresent(cursors::add);
			}
		}
		while (!cursors.isEmpty() && isWanted(request)) {
			read(cursors.remove(), PAGE_SIZE, request.sentAt()).ifPresent(cursors::add);
		}
	}

	private boolean isWanted(RequestSummary request) {
		return !this.found.containsKey(request.id()) && this.hasTime.getAsBoolean();
	}

	private Cursor seek(Cursor from, Instant time) {
		long low = from.after();
		long high = this.table.store().lastMessageId();
		while (high - low > HEAD_SIZE) {
			long middle = (low + high) >>> 1;
			// Several rows are compared, because a long transaction gives an old message
			// a high id
			List<MessageInfo> next = list(from.at(middle), 8);
			if (!next.isEmpty() && next.stream().allMatch((row) -> row.sentAt().isBefore(time))) {
				low = next.getLast().id();
			}
			else {
				high = middle;
			}
		}
		return from.at(low);
	}

	/**
	 * Examine one page, and return the cursor of the next one.
	 */
	private Optional<Cursor> read(Cursor cursor, int size, Instant since) {
		List<MessageInfo> page = list(cursor, size);
		// Only the first large bodies are read, so the most likely messages come first
		List<MessageInfo> candidates = page.stream()
			.filter((row) -> !row.sentAt().isBefore(since.minus(DISORDER)))
			.sorted(Comparator.comparing((row) -> Duration.between(since, row.sentAt()).abs()))
			.toList();
		Map<Long, MessageOrigins.Origin> origins = MessageOrigins.read(this.table, this.hub, candidates);
		for (MessageInfo row : candidates) {
			MessageOrigins.Origin origin = origins.get(row.id());
			if (origin != null && origin.requester().equals(this.requester)
					&& origin.role() != MessageOrigins.Role.TIMEOUT) {
				this.found.putIfAbsent(origin.requestId(), row);
			}
		}
		return (page.size() == size) ? Optional.of(cursor.at(page.get(size - 1).id())) : Optional.empty();
	}

	private List<MessageInfo> list(Cursor cursor, int size) {
		return this.table.store().listOf(this.hub, cursor.status(), cursor.processId(), cursor.after(), size);
	}

	private record Cursor(String processId, MessageStatus status, long after) {

		Cursor at(long id) {
			return new Cursor(this.processId, this.status, id);
		}

	}

}
