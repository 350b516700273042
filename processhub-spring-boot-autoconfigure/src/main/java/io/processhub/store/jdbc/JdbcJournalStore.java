/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jdbc;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import org.springframework.jdbc.core.JdbcTemplate;

import io.processhub.store.EntryLockedException;
import io.processhub.store.JournalStore;
import io.processhub.store.NewMessage;
import io.processhub.store.StoredJournalEntry;
import io.processhub.store.StoredMessage;
import io.processhub.store.StoredProcess;

/**
 * {@link JournalStore} that keeps each entry in a row of a table. {@link MessageRows} and
 * {@link PostgresqlBatches} write the entries that belong to a save.
 */
final class JdbcJournalStore implements JournalStore {

	/**
	 * The number of entries of a process among which a retry is recognized.
	 */
	private static final int RECENT = 100;

	private final JdbcProcessStore processes;

	private final JdbcTemplate jdbc;

	private final ReadCommittedTransactions transaction;

	private final IndexedAccess access;

	private final StateRows states;

	private final MessageRows messages;

	private final JournalRows rows;

	/**
	 * The expiry at which the next batch of a sweep begins. Databases clean up deleted
	 * index entries late, so a scan from the start would read them again.
	 */
	private volatile long sweptUntil = Long.MIN_VALUE;

	JdbcJournalStore(JdbcProcessStore processes, JdbcTemplate jdbc, ReadCommittedTransactions transaction,
			StateRows states, MessageRows messages) {
		this.processes = processes;
		this.jdbc = jdbc;
		this.transaction = transaction;
		this.access = new IndexedAccess(transaction);
		this.states = states;
		this.messages = messages;
		this.rows = messages.journal();
	}

	@Override
	public void append(String hub, List<NewMessage> entries) {
		this.access.change(() -> {
			List<NewMessage> accepted = lockProcesses(hub, entries);
			this.access.applyTo(this.jdbc);
			Map<String, List<NewMessage>> byProcess = accepted.stream()
				.collect(Collectors.groupingBy(NewMessage::processId));
			List<NewMessage> missing = new ArrayList<>();
			byProcess.forEach((id, some) -> missing.addAll(withoutRetries(hub, id, some)));
			this.rows.add(this.jdbc, hub, missing);
			return true;
		});
	}

	private List<NewMessage> withoutRetries(String hub, String id, List<NewMessage> entries) {
		List<StoredJournalEntry> recent = this.rows.read(this.jdbc, hub, id, 0, true, entries.size() + RECENT,
				Instant.EPOCH);
		return entries.stream().filter((entry) -> recent.stream().noneMatch((each) -> each.matches(entry))).toList();
	}

	@Override
	public void fail(String hub, StoredMessage message, int attempts, String error, @Nullable Instant retryAt,
			List<NewMessage> entries) {
		this.access.change(() -> {
			// Lock processes before messages, as a save does, to avoid deadlocks
			List<NewMessage> accepted = lockProcesses(hub, entries);
			this.transaction.locks().checkMessages(hub, Stream.of(message.id()));
			if (this.messages.fail(this.jdbc, message, attempts, error, retryAt)) {
				this.rows.add(this.jdbc, hub, accepted);
			}
			return true;
		});
	}

	/**
	 * Keep the processes of entries from being removed until the commit.
	 * @return the entries that may be inserted
	 */
	private List<NewMessage> lockProcesses(String hub, List<NewMessage> entries) {
		if (entries.isEmpty()) {
			return List.of();
		}
		List<String> ids = entries.stream().map(NewMessage::processId).distinct().toList();
		this.transaction.locks().checkProcesses(hub, ids.stream());
		Map<String, StateRows.Row> owners = this.states.lock(this.jdbc, hub, ids);
		return entries.stream().filter((entry) -> {
			StateRows.Row owner = owners.get(entry.processId());
			return owner != null && owner.phase() < JdbcProcessStore.REMOVED;
		}).toList();
	}

	@Override
	public List<StoredJournalEntry> read(String hub, String processId, long after, boolean newestFirst, int limit,
			Instant now) {
		return this.access.read(() -> this.rows.read(this.jdbc, hub, processId, after, newestFirst, limit, now));
	}

	@Override
	public boolean delete(String hub, Collection<String> processIds) {
		return this.access.changeInIndexOrder(() -> this.rows.deleteOf(this.jdbc, hub, List.copyOf(processIds)));
	}

	@Override
	public boolean deleteExpired(Instant now) {
		try {
			JournalRows.Deletion batch = this.access
				.changeInIndexOrder(() -> this.rows.deleteExpired(this.jdbc, this.sweptUntil, now.toEpochMilli()));
			this.sweptUntil = batch.full() ? batch.lastExpiry() : Long.MIN_VALUE;
			return batch.full();
		}
		catch (EntryLockedException ex) {
			// Another hub or an erasure is deleting the same rows
			return false;
		}
	}

	@Override
	public List<StoredProcess> removeWithJournalIf(String hub, Collection<String> ids,
			BiPredicate<StoredProcess, Boolean> condition) {
		return this.processes.removeIf(hub, ids, condition, (current, removed) -> {
			boolean more = !removed.isEmpty();
			while (more) {
				more = this.rows.deleteOf(current, hub, removed);
			}
		});
	}

}
