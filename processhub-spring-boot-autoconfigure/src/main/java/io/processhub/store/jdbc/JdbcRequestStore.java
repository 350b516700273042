/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jdbc;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.stream.Stream;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.SqlParameterValue;

import io.processhub.MessageInfo;
import io.processhub.MessageStatus;
import io.processhub.store.HandledMessage;
import io.processhub.store.MessageStore.Slice;
import io.processhub.store.RequestResolution;
import io.processhub.store.RequestStore;
import io.processhub.store.StoredMessage;
import io.processhub.store.StoredRequest;

/**
 * {@link RequestStore} that keeps each request in a row of a table. Admission and
 * resolution both lock that row, so a cancellation sees every attempt that has been
 * admitted. Neither waits for a lock.
 */
final class JdbcRequestStore implements RequestStore {

	private static final String COLUMNS = "SELECT REQUEST_ID, REQUESTER, NAME, TYPE, RECIPIENT, STATUS, CANCELLATION, "
			+ "FAILURE_REPORTED, SENT_AT, DEADLINE, DUE_AT, ";

	/**
	 * The size of the bodies after which a batch takes no further request.
	 */
	private static final int MAX_BYTES = 4 << 20;

	private final JdbcTemplate jdbc;

	private final IndexedAccess access;

	private final String table;

	private final String messageTable;

	private final RequestRows rows;

	private final MessageRows messages;

	JdbcRequestStore(JdbcTemplate jdbc, IndexedAccess access, String messageTable, MessageRows messages) {
		this.jdbc = jdbc;
		this.access = access;
		this.rows = messages.requests();
		this.table = this.rows.table();
		this.messageTable = messageTable;
		this.messages = messages;
	}

	@Override
	public Set<Long> beginRequests(String hub, Map<Long, String> requestIds) {
		return this.access.change(() -> {
			Set<String> locked = lock(hub, requestIds.values());
			Set<Long> admitted = new HashSet<>();
			Set<String> begun = new TreeSet<>();
			String request = " FROM " + this.table + " R WHERE R.REQUEST_ID = M.REQUEST_ID AND R.HUB_ID = M.HUB_ID)";
			RowsById.query(this.jdbc,
					"SELECT ID, REQUEST_ID, (SELECT COALESCE(R.CANCELLATION, R.STATUS)" + request + " FROM "
							+ this.messageTable + " M",
					"ID", "AND PHASE + 0 = " + MessageRows.WAITING, hub, requestIds.keySet(), (row) -> {
						long id = row.getLong(1);
						String requestId = Objects.requireNonNull(requestIds.get(id));
						String status = row.getString(3);
						// The id of a message that the database has lost may be reused
						if (requestId.equals(row.getString(2))
								&& (status == null || (locked.contains(requestId) && !isCancellation(status)))) {
							admitted.add(id);
							if (status != null && !status.equals(StoredRequest.Status.BEGUN.name())) {
								begun.add(requestId);
							}
						}
					});
			this.rows.update(this.jdbc, hub, "STATUS = 'BEGUN'", begun);
			return admitted;
		});
	}

	private static boolean isCancellation(String value) {
		return Stream.of(StoredRequest.Cancellation.values()).anyMatch((each) -> each.name().equals(value));
	}

	@Override
	public Slice<RequestResolution> resolveRequests(String hub, Instant now, int limit,
			BiFunction<StoredRequest, List<StoredMessage>, RequestResolution> resolver) {
		Due last = new Due("", 0, 0);
		while (true) {
			List<Due> page = readDue(hub, last, now, limit);
			if (page.isEmpty()) {
				return new Slice<>(List.of(), false);
			}
			List<Due> batch = new ArrayList<>();
			long bytes = 0;
			for (int i = 0; i < page.size() && bytes < MAX_BYTES; i++) {
				batch.add(page.get(i));
				bytes += page.get(i).bytes();
			}
			List<RequestResolution> resolved = this.access
				.change(() -> resolve(hub, batch.stream().map(Due::id).toList(), now, resolver));
			boolean more = page.size() == limit || batch.size() < page.size();
			// Continue only after a batch of locked rows, which would hide the rest
			if (!resolved.isEmpty() || !more) {
				return new Slice<>(resolved, more);
			}
			last = batch.getLast();
		}
	}

	private List<Due> readDue(String hub, Due after, Instant now, int limit) {
		return this.access.read(() -> this.jdbc.query(
				"SELECT REQUEST_ID, DUE_AT, COALESCE(OCTET_LENGTH(BODY), 0) + "
						+ "(SELECT COALESCE(SUM(OCTET_LENGTH(M.BODY)), 0) FROM " + this.messageTable
						+ " M WHERE M.REQUEST_ID = R.REQUEST_ID) FROM " + this.table
						+ " R WHERE DUE_AT BETWEEN ? AND ? AND (DUE_AT + 0 > ? OR REQUEST_ID > ?) AND HUB_ID = ? "
						+ "ORDER BY DUE_AT, REQUEST_ID LIMIT " + limit,
				(row, number) -> new Due(row.getString(1), row.getLong(2), row.getLong(3)), after.at(),
				now.toEpochMilli(), after.at(), after.id(), hub));
	}

	private List<RequestResolution> resolve(String hub, List<String> ids, Instant now,
			BiFunction<StoredRequest, List<StoredMessage>, RequestResolution> resolver) {
		List<StoredRequest> requests = new ArrayList<>();
		RowsById.query(this.jdbc, COLUMNS + "BODY FROM " + this.table, "REQUEST_ID", "", hub, lock(hub, ids),
				(row) -> requests.add(request(row)));
		// Another node may have resolved a request since it was found
		requests.removeIf((request) -> !(request.dueAt() instanceof Instant dueAt) || dueAt.isAfter(now));
		requests.sort(Comparator.comparing(StoredRequest::dueAt).thenComparing(StoredRequest::sentAt));
		Map<String, List<StoredMessage>> stored = readMessages(hub, requests.stream().map(StoredRequest::id).toList());
		Map<String, RequestResolution> resolutions = new LinkedHashMap<>();
		requests.forEach((request) -> resolutions.put(request.id(),
				resolver.apply(request, stored.getOrDefault(request.id(), List.of()))));
		Set<Long> free = RowsById.lockFree(this.jdbc, this.messageTable, "ID", Long.class, hub,
				removals(resolutions.values()).stream().map(HandledMessage::id).toList());
		resolutions.values().removeIf((each) -> each.removed() != null && !free.contains(each.removed().id()));
		this.messages.remove(this.jdbc, removals(resolutions.values()));
		write(hub, resolutions);
		this.messages.add(this.jdbc, hub,
				resolutions.values().stream().flatMap((each) -> each.added().stream()).toList());
		return List.copyOf(resolutions.values());
	}

	private static List<HandledMessage> removals(Collection<RequestResolution> resolutions) {
		return resolutions.stream().flatMap((each) -> Stream.ofNullable(each.removed())).toList();
	}

	private Map<String, List<StoredMessage>> readMessages(String hub, List<String> requestIds) {
		Map<String, List<StoredMessage>> messages = new HashMap<>();
		RowsById.query(this.jdbc,
				"SELECT REQUEST_ID, ID, MESSAGE_KEY, FAILED_ATTEMPTS, BODY, STAMP FROM " + this.messageTable,
				"REQUEST_ID", "AND BODY IS NOT NULL", hub, requestIds,
				(row) -> messages.computeIfAbsent(row.getString(1), (id) -> new ArrayList<>())
					.add(new StoredMessage(row.getLong(2), row.getString(3), row.getInt(4), row.getBytes(5),
							row.getLong(6))));
		return messages;
	}

	private void write(String hub, Map<String, RequestResolution> resolutions) {
		List<String> deleted = new ArrayList<>();
		List<Object[]> updates = new ArrayList<>();
		resolutions.forEach((id, resolution) -> {
			StoredRequest.Status status = resolution.status();
			if (status == null) {
				deleted.add(id);
				return;
			}
			SqlParameterValue deadline = MessageRows.time(resolution.deadline());
			updates.add(new Object[] { status.name(), deadline, deadline,
					(status == StoredRequest.Status.ENDED) ? 0 : 1, id, hub });
		});
		this.rows.delete(this.jdbc, hub, deleted);
		JdbcProcessStore.update(this.jdbc, "UPDATE " + this.table + " SET STATUS = ?, DEADLINE = ?, DUE_AT = ?, "
				+ "CANCELLATION = NULL, BODY = CASE WHEN ? = 1 THEN BODY END" + RequestRows.BY_ID, updates);
	}

	private Set<String> lock(String hub, Collection<String> requestIds) {
		return RowsById.lockFree(this.jdbc, this.table, "REQUEST_ID", String.class, hub, requestIds);
	}

	@Override
	public void markHandlerLost(String hub, String requestId) {
		this.access.change(() -> this.jdbc.update("UPDATE " + this.table + " SET STATUS = 'HANDLER_LOST', DUE_AT = 0"
				+ RequestRows.BY_ID + " AND STATUS = 'CHECKPOINTED'", requestId, hub));
	}

	@Override
	public List<StoredRequest> listRequests(String hub, String requester, int limit) {
		return this.access.change(
				() -> this.jdbc.query(COLUMNS + "NULL" + ofRequester() + " ORDER BY SENT_AT, REQUEST_ID LIMIT " + limit,
						(row, number) -> request(row), requester, hub));
	}

	@Override
	public int countRequests(String hub, String requester) {
		return this.access.read(() -> Objects.requireNonNull(
				this.jdbc.queryForObject("SELECT COUNT(*)" + ofRequester(), Integer.class, requester, hub)));
	}

	private String ofRequester() {
		return " FROM " + this.table + " WHERE REQUESTER = ? AND HUB_ID = ?" + RequestRows.IF_OWNED;
	}

	private static StoredRequest request(ResultSet row) throws SQLException {
		String cancellation = row.getString(7);
		return new StoredRequest(row.getString(1), row.getString(2), row.getString(3), row.getString(4),
				row.getString(5), StoredRequest.Status.valueOf(row.getString(6)),
				(cancellation != null) ? StoredRequest.Cancellation.valueOf(cancellation) : null, row.getBoolean(8),
				Instant.ofEpochMilli(row.getLong(9)), MessageRows.time(row, 10), MessageRows.time(row, 11),
				row.getBytes(12));
	}

	@Override
	public Map<String, List<MessageInfo>> listRequestMessages(String hub, Collection<String> requestIds) {
		return this.access.read(() -> {
			Map<String, List<MessageInfo>> messages = new HashMap<>();
			RowsById.query(this.jdbc,
					"SELECT ID, PROCESS_ID, NAME, MESSAGE_KEY, PHASE, SENT_AT, DUE_AT, FAILED_ATTEMPTS, LAST_ERROR, REQUEST_ID, STARTS FROM "
							+ this.messageTable,
					"REQUEST_ID", "AND BODY IS NOT NULL", hub, requestIds,
					(row) -> messages.computeIfAbsent(row.getString(10), (id) -> new ArrayList<>()).add(info(row)));
			messages.values().forEach((list) -> list.sort(Comparator.comparingLong(MessageInfo::id)));
			return messages;
		});
	}

	private static MessageInfo info(ResultSet row) throws SQLException {
		MessageStatus status = switch (row.getInt(5)) {
			case MessageRows.WAITING -> MessageStatus.WAITING;
			case MessageRows.DELAYED -> MessageStatus.DELAYED;
			default -> MessageStatus.FAILED;
		};
		return new MessageInfo(row.getLong(1), row.getString(2), row.getString(3), row.getString(4), status,
				Instant.ofEpochMilli(row.getLong(6)), MessageRows.time(row, 7), row.getInt(8), row.getString(9),
				row.getInt(11));
	}

	@Override
	public Set<String> findWithRequests(String hub, Collection<String> processIds) {
		return this.access.read(() -> {
			Set<String> found = new HashSet<>();
			this.rows.queryBothSides(this.jdbc, hub, processIds, "DISTINCT REQUESTER", "DISTINCT RECIPIENT",
					(row) -> found.add(row.getString(1)));
			return found;
		});
	}

	private record Due(String id, long at, long bytes) {

	}

}
