/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.test;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.BiPredicate;

import org.jspecify.annotations.Nullable;

import io.processhub.store.JournalStore;
import io.processhub.store.NewMessage;
import io.processhub.store.StoredJournalEntry;
import io.processhub.store.StoredMessage;
import io.processhub.store.StoredProcess;

/**
 * The journals of an {@link InMemoryProcessStore}, which are guarded by the lock of that
 * store.
 */
final class InMemoryJournalStore implements JournalStore {

	private final Map<Key, NavigableMap<Long, NewMessage>> journals = new HashMap<>();

	private final InMemoryProcessStore processes;

	private long lastId;

	InMemoryJournalStore(InMemoryProcessStore processes) {
		this.processes = processes;
	}

	void clear(String hub) {
		this.journals.keySet().removeIf((key) -> key.hub().equals(hub));
	}

	Runnable backUp(String hub) {
		Map<Key, NavigableMap<Long, NewMessage>> saved = new HashMap<>();
		this.journals.forEach((key, journal) -> {
			if (key.hub().equals(hub)) {
				saved.put(key, new TreeMap<>(journal));
			}
		});
		return () -> {
			clear(hub);
			saved.forEach((key, journal) -> this.journals.put(key, new TreeMap<>(journal)));
		};
	}

	void add(String hub, NewMessage entry) {
		this.journals.computeIfAbsent(new Key(hub, entry.processId()), (key) -> new TreeMap<>())
			.put(++this.lastId, entry);
	}

	private void addToExisting(String hub, List<NewMessage> entries) {
		entries.stream()
			.filter((entry) -> this.processes.exists(hub, entry.processId()))
			.forEach((entry) -> add(hub, entry));
	}

	@Override
	public void append(String hub, List<NewMessage> entries) {
		synchronized (this.processes) {
			addToExisting(hub, entries.stream().filter((entry) -> !contains(hub, entry)).toList());
		}
	}

	private boolean contains(String hub, NewMessage entry) {
		return read(hub, entry.processId(), 0, true, Integer.MAX_VALUE, Instant.MIN).stream()
			.anyMatch((stored) -> stored.matches(entry));
	}

	@Override
	public void fail(String hub, StoredMessage message, int attempts, String error, @Nullable Instant retryAt,
			List<NewMessage> entries) {
		synchronized (this.processes) {
			if (this.processes.messageStore().tryFail(hub, message, attempts, error, retryAt)) {
				addToExisting(hub, entries);
			}
		}
	}

	@Override
	public List<StoredJournalEntry> read(String hub, String processId, long after, boolean newestFirst, int limit,
			Instant now) {
		synchronized (this.processes) {
			NavigableMap<Long, NewMessage> all = this.journals.getOrDefault(new Key(hub, processId), new TreeMap<>());
			NavigableMap<Long, NewMessage> ordered = newestFirst ? all.descendingMap() : all;
			return ((after != 0) ? ordered.tailMap(after, false) : ordered).entrySet()
				.stream()
				.filter((entry) -> !isExpired(entry.getValue(), now))
				.limit(limit)
				.map((entry) -> new StoredJournalEntry(entry.getKey(),
						entry.getValue().sentAt().truncatedTo(ChronoUnit.MILLIS), entry.getValue().body()))
				.toList();
		}
	}

	private static boolean isExpired(NewMessage entry, Instant now) {
		return !Objects.requireNonNull(entry.dueAt()).isAfter(now);
	}

	@Override
	public boolean delete(String hub, Collection<String> processIds) {
		synchronized (this.processes) {
			processIds.forEach((id) -> this.journals.remove(new Key(hub, id)));
			return false;
		}
	}

	@Override
	public boolean deleteExpired(Instant now) {
		synchronized (this.processes) {
			this.journals.values().forEach((journal) -> journal.values().removeIf((entry) -> isExpired(entry, now)));
			this.journals.values().removeIf(Map::isEmpty);
			return false;
		}
	}

	@Override
	public List<StoredProcess> removeWithJournalIf(String hub, Collection<String> ids,
			BiPredicate<StoredProcess, Boolean> condition) {
		synchronized (this.processes) {
			List<StoredProcess> removed = this.processes.removeIf(hub, ids, condition);
			this.processes.onCommit(() -> delete(hub, removed.stream().map(StoredProcess::id).toList()));
			return removed;
		}
	}

	private record Key(String hub, String processId) {
	}

}
