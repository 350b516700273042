/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jdbc.migration;

import java.nio.charset.StandardCharsets;
import java.sql.Types;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

import org.springframework.jdbc.core.RowCallbackHandler;
import org.springframework.jdbc.core.SqlParameterValue;
import org.springframework.util.ClassUtils;

import io.processhub.logging.EscapingLog;

/**
 * Moves open requests, waiting parents, timeouts and cancellations to the table of
 * requests. Only the messages have the full id of a numbered request, and only the
 * {@linkplain OldRequests books} say which requests are open. The books are therefore
 * changed last.
 */
final class RequestConversion implements Conversion {

	private static final Log logger = EscapingLog.of(RequestConversion.class);

	private static final int PAGE = 200;

	private static final String CANCELLATIONS = "processhub.cancellations";

	@Override
	public void convert(ConversionContext context) {
		Map<String, Map<String, Long>> cancellations = new HashMap<>();
		List<Long> cancellationIds = readCancellations(context, cancellations);
		convertMessages(context, cancellations);
		for (int from = 0; from < cancellationIds.size(); from += PAGE) {
			deleteMessages(context, cancellationIds.subList(from, Math.min(from + PAGE, cancellationIds.size())));
			context.commit();
		}
		convertBooks(context);
	}

	/**
	 * Read the cancellations. The body of each is the key prefix of its requests.
	 * @param byHub receives the highest message id for each prefix
	 * @return the ids of all these messages
	 */
	private static List<Long> readCancellations(ConversionContext context, Map<String, Map<String, Long>> byHub) {
		List<Long> ids = new ArrayList<>();
		context.jdbc()
			.query("SELECT ID, HUB_ID, BODY FROM " + context.table("MESSAGE")
					+ " WHERE PROCESS_ID = ? AND BODY IS NOT NULL", (row) -> {
						String prefix = new String(row.getBytes(3), StandardCharsets.UTF_8).replace("\"", "");
						ids.add(row.getLong(1));
						// The others are timeouts, whose deadline is in the request too
						if (prefix.endsWith(":")) {
							byHub.computeIfAbsent(row.getString(2), (hub) -> new HashMap<>())
								.merge(prefix, row.getLong(1), Math::max);
						}
					}, CANCELLATIONS);
		return ids;
	}

	private static void convertMessages(ConversionContext context, Map<String, Map<String, Long>> cancellations) {
		String query = "SELECT " + OldRequestMessage.COLUMNS + " FROM " + context.table("MESSAGE")
				+ " WHERE ID > ? AND REQUEST_ID IS NULL AND POSITION(? IN BODY) > 0 ORDER BY ID LIMIT " + PAGE;
		List<OldRequestMessage> page;
		long after = 0;
		do {
			page = context.jdbc()
				.query(query, (row, number) -> OldRequestMessage.of(row), after, bytes("\"requester\""));
			page.stream()
				.filter(OldRequestMessage::hasRequester)
				.collect(Collectors.groupingBy(OldRequestMessage::hub))
				.forEach((hub, messages) -> convert(context, hub, messages, cancellations.getOrDefault(hub, Map.of())));
			after = page.isEmpty() ? after : page.getLast().id();
			context.commit();
		}
		while (page.size() == PAGE);
	}

	private static void convert(ConversionContext context, String hub, List<OldRequestMessage> messages,
			Map<String, Long> cancellations) {
		Map<String, OldRequests> books = new HashMap<>();
		queryAmong(context, "SELECT PROCESS_ID, BOOK FROM " + context.table("PROCESS"), "PROCESS_ID", hub,
				messages.stream()
					.flatMap((each) -> each.isParked() ? Stream.of(each.requester(), each.recipient())
							: Stream.of(each.requester())),
				(row) -> books.put(row.getString(1), read(row.getString(1), row.getBytes(2))));
		Map<String, ConvertedRequest> rows = readRequests(context, hub,
				messages.stream().map(OldRequestMessage::requestId));
		List<Object[]> existing = rows.keySet().stream().map((id) -> new Object[] { id, hub }).toList();
		List<Long> deleted = new ArrayList<>();
		List<Object[]> linked = new ArrayList<>();
		for (OldRequestMessage message : messages) {
			String id = message.requestId();
			OldRequests book = books.getOrDefault(message.requester(), OldRequests.NONE);
			boolean cancelled = message.isCancelled(cancellations);
			if (book.isOpen(id)) {
				OldBook.Entry listed = book.listed().get(id);
				rows.computeIfAbsent(id,
						(key) -> new ConvertedRequest(id, message.requester(),
								ClassUtils.getShortName(message.className()), message.recipient(),
								book.isFailureReported(id), (listed != null) ? listed.planned() : message.sentAt()))
					.add(message, cancelled,
							books.getOrDefault(message.recipient(), OldRequests.NONE).waitsForResult(id));
			}
			if (message.isPlaceholder() || (cancelled && !book.isOpen(id))) {
				deleted.add(message.id());
			}
			else {
				linked.add(new Object[] { id, message.id() });
			}
		}
		update(context, "DELETE FROM " + context.table("REQUEST") + " WHERE REQUEST_ID = ? AND HUB_ID = ?", existing);
		insert(context, hub, rows.values());
		update(context, "UPDATE " + context.table("MESSAGE") + " SET REQUEST_ID = ?, MESSAGE_KEY = NULL WHERE ID = ?",
				linked);
		deleteMessages(context, deleted);
	}

	private static void convertBooks(ConversionContext context) {
		String query = "SELECT PROCESS_ID, HUB_ID, BOOK FROM " + context.table("PROCESS")
				+ " WHERE PROCESS_ID >= ? AND (PROCESS_ID > ? OR HUB_ID > ?) AND POSITION(? IN BOOK) > 0 "
				+ "ORDER BY PROCESS_ID, HUB_ID LIMIT " + PAGE;
		Book last = new Book("", "", OldRequests.NONE);
		List<Book> page;
		do {
			page = context.jdbc()
				.query(query,
						(row, number) -> new Book(row.getString(1), row.getString(2),
								read(row.getString(1), row.getBytes(3))),
						last.id(), last.id(), last.hub(), bytes("processhub.re"));
			page.stream()
				.filter((book) -> !book.requests().isEmpty())
				.collect(Collectors.groupingBy(Book::hub))
				.forEach((hub, books) -> {
					addRequestsWithoutMessage(context, hub, books);
					rewrite(context, books);
				});
			last = page.isEmpty() ? last : page.getLast();
			context.commit();
		}
		while (page.size() == PAGE);
	}

	private static void addRequestsWithoutMessage(ConversionContext context, String hub, List<Book> books) {
		Map<String, ConvertedRequest> rows = new HashMap<>();
		books
			.forEach((book) -> book.requests()
				.listed()
				.forEach((id, entry) -> rows.put(id,
						new ConvertedRequest(id, book.id(), entry.context().getOrDefault("name", ""),
								entry.context().getOrDefault("recipient", ""), entry.failures() > 0,
								entry.planned()))));
		queryAmong(context, "SELECT REQUEST_ID FROM " + context.table("REQUEST"), "REQUEST_ID", hub,
				rows.keySet().stream(), (row) -> rows.remove(row.getString(1)));
		insert(context, hub, rows.values());
	}

	private static void rewrite(ConversionContext context, List<Book> books) {
		String update = "UPDATE " + context.table("PROCESS");
		String where = " WHERE PROCESS_ID = ? AND HUB_ID = ?";
		List<Object[]> changes = new ArrayList<>();
		for (Book book : books) {
			OldBook rest = book.requests().remainder();
			changes.add(new Object[] { new SqlParameterValue(Types.VARBINARY, rest.toBytes()),
					rest.entries().isEmpty() ? OldBook.NEVER : -1, book.id(), book.hub() });
			Integer version = book.requests().hiddenVersion();
			if (version != null) {
				context.jdbc()
					.update(update + " SET STATE_VERSION = ?" + ((version == 0) ? ", STATE = NULL" : "") + where,
							Math.max(1, version), book.id(), book.hub());
			}
		}
		update(context, update + " SET BOOK = ?, WAKE_AT = NULLIF(WAKE_AT, ?)" + where, changes);
	}

	private static OldRequests read(String processId, byte @Nullable [] book) {
		try {
			return (book != null) ? new OldRequests(OldBook.parse(book)) : OldRequests.NONE;
		}
		catch (RuntimeException ex) {
			logger.warn("The requests of process '%s' are not migrated, because its column BOOK is damaged: %s"
				.formatted(processId, ex));
			return OldRequests.NONE;
		}
	}

	private static Map<String, ConvertedRequest> readRequests(ConversionContext context, String hub,
			Stream<String> ids) {
		Map<String, ConvertedRequest> rows = new HashMap<>();
		queryAmong(context, "SELECT " + ConvertedRequest.COLUMNS + " FROM " + context.table("REQUEST"), "REQUEST_ID",
				hub, ids, (row) -> rows.put(row.getString(1), ConvertedRequest.of(row)));
		return rows;
	}

	private static void insert(ConversionContext context, String hub, Collection<ConvertedRequest> rows) {
		update(context,
				"INSERT INTO " + context.table("REQUEST") + " (" + ConvertedRequest.COLUMNS
						+ ") VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)",
				rows.stream().map((row) -> row.values(hub)).toList());
	}

	private static void deleteMessages(ConversionContext context, List<Long> ids) {
		update(context, "DELETE FROM " + context.table("MESSAGE") + " WHERE ID = ?",
				ids.stream().map((id) -> new Object[] { id }).toList());
	}

	private static void queryAmong(ConversionContext context, String select, String column, String hub,
			Stream<String> values, RowCallbackHandler handler) {
		List<String> all = values.distinct().toList();
		for (int from = 0; from < all.size(); from += PAGE) {
			List<String> some = all.subList(from, Math.min(from + PAGE, all.size()));
			context.jdbc()
				.query(select + " WHERE " + column + " IN (" + String.join(", ", Collections.nCopies(some.size(), "?"))
						+ ") AND HUB_ID = ?", handler, Stream.concat(some.stream(), Stream.of(hub)).toArray());
		}
	}

	private static void update(ConversionContext context, String statement, List<Object[]> arguments) {
		if (!arguments.isEmpty()) {
			context.jdbc().batchUpdate(statement, arguments);
		}
	}

	private static byte[] bytes(String text) {
		return text.getBytes(StandardCharsets.UTF_8);
	}

	private record Book(String id, String hub, OldRequests requests) {

	}

}
