/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jdbc;

import java.time.Clock;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

import javax.sql.DataSource;

import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.JdbcTemplate;

import io.processhub.store.MessageStore.Slice;
import io.processhub.store.QueueHead;

/**
 * Finds the processes with waiting messages without scanning the deleted rows that
 * PostgreSQL retains for {@linkplain LongSnapshots long-lived snapshots}. A poll reads
 * only the queues that the previous poll has found, and the rows above the id that was
 * {@linkplain SettledIds settled} before that poll.
 * <p>
 * A message that becomes due or is redriven keeps its id, so only the node that has
 * {@linkplain #onRequeued requeued} it knows where to look. A periodic full scan covers
 * the loss of that node.
 */
final class IncrementalPolls {

	private static final long FULL_SCAN_MILLIS = 30_000;

	/**
	 * Bounds the range of new rows while a writer stays open. Unlike a full scan, that
	 * range includes delayed messages and retained keys.
	 */
	private static final long MAX_UNSETTLED_IDS = 100_000;

	private static final String LAST_ID = "SELECT ID FROM %s WHERE ID > ? ORDER BY ID DESC LIMIT 1";

	private static final String HEADS = """
			SELECT M.* FROM UNNEST(?::TEXT[], ?::INT8[]) U (RECIPIENT, FIRST_ID), LATERAL (SELECT PROCESS_ID, ID FROM %1$s
			WHERE PHASE = %2$s AND HUB_ID = ? AND PROCESS_ID BETWEEN RECIPIENT AND RECIPIENT AND ID >= FIRST_ID
			ORDER BY PHASE, HUB_ID, PROCESS_ID, ID LIMIT 1) M
			UNION ALL (SELECT PROCESS_ID, ID FROM %1$s WHERE ID > ? AND PHASE + 0 = %2$s AND HUB_ID || '' = ?
			ORDER BY ID LIMIT ?)""";

	private final Map<String, Progress> progressByHub = new ConcurrentHashMap<>();

	private final ReadCommittedTransactions transaction;

	private final LongSnapshots snapshots;

	private final SettledIds settled;

	private final Clock clock;

	private final PostgresqlStatement readLastId;

	private final PostgresqlStatement readHeads;

	IncrementalPolls(JdbcTemplate jdbc, ReadCommittedTransactions transaction, String table, SettledIds settled,
			Clock clock) {
		DataSource dataSource = Objects.requireNonNull(jdbc.getDataSource());
		this.transaction = transaction;
		this.snapshots = new LongSnapshots(jdbc, transaction, clock);
		this.settled = settled;
		this.clock = clock;
		this.readLastId = new PostgresqlStatement(dataSource, LAST_ID.formatted(table));
		this.readHeads = new PostgresqlStatement(dataSource, HEADS.formatted(table, MessageRows.WAITING));
	}

	boolean isActive() {
		boolean active = this.snapshots.isAnyHeld();
		if (!active) {
			this.progressByHub.clear();
		}
		return active;
	}

	/**
	 * Record that a commit has made existing messages of these processes wait again.
	 */
	void onRequeued(String hub, Collection<String> processIds) {
		Progress progress = this.progressByHub.get(hub);
		if (progress != null) {
			progress.requeued().addAll(processIds);
		}
	}

	/**
	 * Return the first page of a poll.
	 * @param fullScan reads that page from all rows
	 */
	Slice<QueueHead> poll(String hub, int limit, Supplier<Slice<QueueHead>> fullScan) {
		if (!isActive()) {
			return fullScan.get();
		}
		Progress progress = this.progressByHub.computeIfAbsent(hub,
				(key) -> new Progress(new AtomicReference<>(), ConcurrentHashMap.newKeySet()));
		// Remove the baseline, so that a full scan follows a poll that fails
		Baseline previous = progress.baseline().getAndSet(null);
		List<String> requeued = List.copyOf(progress.requeued());
		requeued.forEach(progress.requeued()::remove);
		long settledId = advanceSettledId();
		long now = this.clock.millis();
		if (previous != null && settledId > 0 && Math.abs(now - previous.scannedAt()) < FULL_SCAN_MILLIS) {
			List<QueueHead> heads = readSince(previous, requeued, hub, limit);
			if (heads != null) {
				progress.baseline().set(new Baseline(heads, settledId, previous.scannedAt()));
				return new Slice<>(heads, false);
			}
		}
		Slice<QueueHead> page = fullScan.get();
		if (!page.more() && settledId > 0) {
			progress.baseline().set(new Baseline(page.items(), settledId, now));
		}
		return page;
	}

	/**
	 * Return a recent settled id, or 0 if there is none.
	 */
	private long advanceSettledId() {
		AtomicLong lastId = new AtomicLong(this.settled.lastCommittedId());
		this.transaction.executeSingle(() -> this.readLastId.query(new ArrayParameters().value(lastId.get()),
				(row) -> lastId.set(row.getLong(1))));
		long settledId = this.transaction.read(() -> this.settled.advance(lastId.get()));
		return (lastId.get() - settledId <= MAX_UNSETTLED_IDS) ? settledId : 0;
	}

	/**
	 * Return the heads of all queues, or {@code null} if they may not fit on one page.
	 */
	private @Nullable List<QueueHead> readSince(Baseline previous, List<String> requeued, String hub, int limit) {
		List<QueueHead> known = new ArrayList<>(previous.heads());
		requeued.forEach((id) -> known.add(new QueueHead(id, 0)));
		if (known.size() >= limit) {
			return null;
		}
		ArrayParameters parameters = new ArrayParameters().texts(known, QueueHead::processId)
			.numbers(known, QueueHead::firstId)
			.value(hub)
			.value(previous.settledId())
			.value(hub)
			.value((long) limit);
		List<QueueHead> rows = new ArrayList<>();
		this.transaction.executeSingle(() -> this.readHeads.query(parameters,
				(row) -> rows.add(new QueueHead(row.getString(1), row.getLong(2)))));
		Map<String, QueueHead> heads = new TreeMap<>();
		rows.forEach((row) -> heads.merge(row.processId(), row,
				(one, other) -> (one.firstId() < other.firstId()) ? one : other));
		return (rows.size() < limit) ? List.copyOf(heads.values()) : null;
	}

	private record Progress(AtomicReference<@Nullable Baseline> baseline, Set<String> requeued) {

	}

	/**
	 * The complete result of a poll, with the time of the last full scan.
	 */
	private record Baseline(List<QueueHead> heads, long settledId, long scannedAt) {

	}

}
