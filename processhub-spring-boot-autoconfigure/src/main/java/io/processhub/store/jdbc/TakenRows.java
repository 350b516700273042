/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jdbc;

import java.time.Clock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

import org.jspecify.annotations.Nullable;

import org.springframework.jdbc.core.JdbcTemplate;

import io.processhub.store.StateSave;
import io.processhub.store.StoredState;
import io.processhub.store.TakeCause;
import io.processhub.store.TakeRequest;
import io.processhub.store.TakeResult;
import io.processhub.store.jdbc.StateRows.Row;

/**
 * Takes ownership of rows for a node that is about to run their processes.
 */
final class TakenRows {

	/**
	 * The value of the {@code FORMAT} column: the version of the format in which a row
	 * holds serialized data, such as the spec and the state.
	 */
	static final int FORMAT = 1;

	private final JdbcTemplate jdbc;

	private final String table;

	private final Clock clock;

	private final StateRows states;

	private final Tombstones tombstones;

	TakenRows(JdbcTemplate jdbc, String table, Clock clock, StateRows states, Tombstones tombstones) {
		this.jdbc = jdbc;
		this.table = table;
		this.clock = clock;
		this.states = states;
		this.tombstones = tombstones;
	}

	/**
	 * Take ownership of rows within the current transaction: write the new epoch and node
	 * to each row, and read its state.
	 * @param requests the requests, sorted by process id
	 * @return the results by process id
	 */
	Map<String, TakeResult> take(String hub, List<TakeRequest> requests) {
		long now = this.clock.millis();

		Map<String, StateSave> copies = newerCopies(hub, requests);
		// If the epoch changes, negate the revision, which marks the state as saved under
		// an earlier epoch. If the epoch stays the same, keep the revision: a delayed
		// save then passes the epoch check, and only its revision can reject it. REVISION
		// must precede EPOCH in the SET clause, because MySQL would otherwise compare
		// with the new epoch
		this.jdbc.batchUpdate(
				"UPDATE " + this.table + " SET PHASE = " + JdbcProcessStore.RUNNING
						+ ", REVISION = CASE WHEN EPOCH = ? THEN REVISION ELSE -ABS(REVISION) END, "
						+ "EPOCH = ?, INCARNATION = ?, NODE_NAME = ?, SPEC = ?, "
						+ "WAKE_AT = NULL, UPDATED_AT = ? WHERE PROCESS_ID = ? AND HUB_ID = ? AND PHASE <> "
						+ JdbcProcessStore.REMOVED + " AND (EPOCH < ? OR (EPOCH = ? AND PHASE = "
						+ JdbcProcessStore.PASSIVATED + ")) AND (INCARNATION = ? OR 1 = ?)",
				requests.stream()
					.map((request) -> new Object[] { request.epoch(), request.epoch(), request.incarnation(),
							request.node(), request.spec(), now, request.id(), hub, request.epoch(), request.epoch(),
							request.incarnation(), (request.cause() == TakeCause.STARTED) ? 1 : 0 })
					.toList());
		Map<String, Row> rows = this.states.read(this.jdbc, hub, requests.stream().map(TakeRequest::id).toList(), true);
		Map<String, Long> others = new HashMap<>();
		requests.stream()
			.filter((request) -> isOtherIncarnation(rows.get(request.id()), request))
			.forEach((request) -> others.put(request.id(), request.incarnation()));
		Set<String> before = this.tombstones.find(hub, others);
		Map<String, Long> ended = new HashMap<>();
		List<Object[]> inserts = new ArrayList<>();
		List<Object[]> replacements = new ArrayList<>();
		List<TakeRequest> again = new ArrayList<>();
		Map<String, TakeResult> results = new HashMap<>();
		for (TakeRequest request : requests) {
			Row row = rows.get(request.id());
			boolean removed = row != null && row.phase() == JdbcProcessStore.REMOVED;
			if (request.cause() == TakeCause.WOKEN && (row == null || removed)) {
				// The process was removed while it was passivated. Add a tombstone, so
				// that a failover to another node cannot bring it back either
				ended.put(request.id(), request.incarnation());
				results.put(request.id(), new TakeResult(0, true, null));
				continue;
			}
			if (row == null) {
				inserts.add(new Object[] { request.id(), hub, request.slot(), JdbcProcessStore.RUNNING,
						request.incarnation(), request.epoch(), 0, request.node(), FORMAT, request.spec(), 0, now });
			}
			else if (before.contains(request.id())) {
				results.put(request.id(), new TakeResult(row.epoch(), true, null));
				continue;
			}
			else if (isOtherIncarnation(row, request) && !removed && row.epoch() < request.epoch()) {
				again.add(new TakeRequest(request.id(), request.slot(), request.incarnation(), request.epoch(),
						request.node(), request.spec(), TakeCause.STARTED, request.copy()));
				continue;
			}
			else if (isOtherIncarnation(row, request) && removed) {
				if (request.epoch() < row.epoch()) {
					// The lower epoch would admit delayed saves that have been fenced
					results.put(request.id(), new TakeResult(row.epoch(), false, null));
					continue;
				}
				ended.put(request.id(), row.incarnation());
				replacements.add(new Object[] { request.incarnation(), request.epoch(), request.node(), request.spec(),
						now, request.id(), hub });
			}
			else {
				boolean taken = !removed && row.epoch() == request.epoch()
						&& row.incarnation() == request.incarnation();
				results.put(request.id(), new TakeResult(row.epoch(), removed, taken ? row.state() : null));
				continue;
			}
			results.put(request.id(), new TakeResult(request.epoch(), false, StoredState.NONE, true));
		}
		JdbcProcessStore.update(this.jdbc, "INSERT INTO " + this.table
				+ " (PROCESS_ID, HUB_ID, SLOT, PHASE, INCARNATION, EPOCH, REVISION, "
				+ "NODE_NAME, FORMAT, SPEC, STATE_VERSION, UPDATED_AT) VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)",
				inserts);
		JdbcProcessStore.update(this.jdbc,
				"UPDATE " + this.table + " SET PHASE = " + JdbcProcessStore.RUNNING
						+ ", INCARNATION = ?, EPOCH = ?, REVISION = 0, "
						+ "NODE_NAME = ?, SPEC = ?, WAKE_AT = NULL, UPDATED_AT = ? WHERE PROCESS_ID = ? AND HUB_ID = ?",
				replacements);
		this.tombstones.add(hub, ended, now);
		List<StateSave> late = new ArrayList<>();
		copies.forEach((id, copy) -> {
			TakeResult result = results.get(id);
			if (result != null && result.state() != null) {
				late.add(copy.takenUnder(result.epoch()));
				results.put(id, new TakeResult(result.epoch(), false, copy.state(), result.created()));
			}
		});
		if (!late.isEmpty()) {
			this.states.replace(this.jdbc, hub, late);
		}
		if (!again.isEmpty()) {
			results.putAll(take(hub, again));
		}
		return results;
	}

	/**
	 * Return the states that the cluster has kept while the database was unavailable
	 * ({@code TakeRequest.copy()}), except those that their rows have caught up with, and
	 * those that are derived from commits that the database has lost.
	 */
	private Map<String, StateSave> newerCopies(String hub, List<TakeRequest> requests) {
		Map<String, StateSave> copies = new TreeMap<>();
		requests.forEach((request) -> {
			StateSave copy = request.copy();
			if (copy != null) {
				copies.put(request.id(), copy);
			}
		});
		Map<String, Row> rows = copies.isEmpty() ? Map.of() : this.states.lock(this.jdbc, hub, copies.keySet());
		copies.values().removeIf((copy) -> {
			Row row = rows.get(copy.id());
			return (row == null) ? copy.isAheadOf(0, 0)
					: copy.isIn(row.epoch(), row.revision()) || copy.isAheadOf(row.epoch(), row.revision());
		});
		return copies;
	}

	private static boolean isOtherIncarnation(@Nullable Row row, TakeRequest request) {
		return row != null && row.incarnation() != request.incarnation();
	}

}
