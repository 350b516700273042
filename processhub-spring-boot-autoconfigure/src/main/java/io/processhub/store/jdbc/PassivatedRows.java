/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jdbc;

import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;

import org.springframework.jdbc.core.JdbcTemplate;

import io.processhub.store.SleepRequest;
import io.processhub.store.StoredProcess;

/**
 * Reads and changes the rows of passivated processes.
 */
final class PassivatedRows {

	private static final int MAX_DUE_BYTES = 4 << 20;

	private final JdbcTemplate jdbc;

	private final ReadCommittedTransactions transaction;

	private final String table;

	private final Clock clock;

	PassivatedRows(JdbcTemplate jdbc, ReadCommittedTransactions transaction, String table, Clock clock) {
		this.jdbc = jdbc;
		this.transaction = transaction;
		this.table = table;
		this.clock = clock;
	}

	List<Boolean> passivate(String hub, List<SleepRequest> requests) {
		List<SleepRequest> sorted = requests.stream().sorted(Comparator.comparing(SleepRequest::id)).toList();
		long now = this.clock.millis();
		Map<String, Long> passivated = new HashMap<>();
		this.transaction.executeWithoutResult((status) -> {
			this.transaction.locks().checkProcesses(hub, sorted.stream().map(SleepRequest::id));
			this.jdbc.batchUpdate(
					"UPDATE " + this.table + " SET PHASE = " + JdbcProcessStore.PASSIVATED
							+ ", WAKE_AT = ?, UPDATED_AT = ? " + "WHERE PROCESS_ID = ? AND HUB_ID = ? AND PHASE <> "
							+ JdbcProcessStore.REMOVED + " AND EPOCH = ? AND REVISION >= ?",
					sorted.stream().map((request) -> {
						Instant wakeAt = request.wakeAt();
						return new @Nullable Object[] { (wakeAt != null) ? wakeAt.toEpochMilli() : null, now,
								request.id(), hub, request.epoch(), request.base() };
					}).toList());
			find(hub, sorted.stream().map(SleepRequest::id).toList())
				.forEach((process) -> passivated.put(process.id(), process.epoch()));
		});
		return requests.stream()
			.map((request) -> Objects.equals(passivated.get(request.id()), request.epoch()))
			.toList();
	}

	List<StoredProcess> find(String hub, Collection<String> ids) {
		List<StoredProcess> found = new ArrayList<>();
		RowsById.query(this.jdbc, JdbcProcessStore.SELECT + this.table, "AND PHASE = " + JdbcProcessStore.PASSIVATED,
				hub, ids, (row) -> found.add(JdbcProcessStore.process(row, 0)));
		return found;
	}

	/**
	 * Read the most overdue rows. The sizes are read first, because a spec contains the
	 * argument of its process, which can be large.
	 */
	List<StoredProcess> due(String hub, Instant until, int limit) {
		Map<String, Long> epochs = new LinkedHashMap<>();
		AtomicLong bytes = new AtomicLong();
		this.jdbc.query("SELECT PROCESS_ID, EPOCH, OCTET_LENGTH(SPEC) FROM " + this.table
				+ " WHERE WAKE_AT <= ? AND HUB_ID = ? AND PHASE = " + JdbcProcessStore.PASSIVATED
				+ " ORDER BY WAKE_AT LIMIT " + limit, (row) -> {
					if (bytes.getAndAdd(row.getLong(3)) < MAX_DUE_BYTES) {
						epochs.put(row.getString(1), row.getLong(2));
					}
				}, until.toEpochMilli(), hub);
		// A row with another epoch has been activated since, and may no longer be due
		Map<String, StoredProcess> found = find(hub, epochs.keySet()).stream()
			.filter((process) -> Objects.equals(epochs.get(process.id()), process.epoch()))
			.collect(Collectors.toMap(StoredProcess::id, Function.identity()));
		return epochs.keySet().stream().filter(found::containsKey).map(found::get).toList();
	}

	Set<String> remove(String hub, Collection<String> ids, Consumer<Set<String>> beforeCommit) {
		if (ids.isEmpty()) {
			return Set.of();
		}
		long now = this.clock.millis();
		return this.transaction.change(hub, ids.stream(), () -> {
			// Lock the rows in the order of their ids, like all other transactions, to
			// avoid deadlocks
			Set<String> passivated = new TreeSet<>();
			RowsById.query(this.jdbc, "SELECT PROCESS_ID FROM " + RowsById.forLocking(this.jdbc, this.table),
					"AND PHASE = " + JdbcProcessStore.PASSIVATED + " ORDER BY PROCESS_ID FOR UPDATE", hub,
					new TreeSet<>(ids), (row) -> passivated.add(row.getString(1)));
			if (!passivated.isEmpty()) {
				this.jdbc.batchUpdate(
						"UPDATE " + this.table + RemovedRows.REMOVE + "WHERE PROCESS_ID = ? AND HUB_ID = ? AND PHASE = "
								+ JdbcProcessStore.PASSIVATED,
						passivated.stream()
							.map((id) -> new Object[] { RemovedRows.NO_SPEC, RemovedRows.wakeAtOf(now), now, id, hub })
							.toList());
			}
			beforeCommit.accept(passivated);
			return passivated;
		});
	}

}
