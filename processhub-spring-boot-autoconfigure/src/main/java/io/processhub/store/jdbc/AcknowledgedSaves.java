/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jdbc;

import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;

import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

import io.processhub.store.StateSave;
import io.processhub.store.jdbc.StateRows.Row;

/**
 * Remembers the saves that the database has acknowledged most recently, and logs an error
 * if a row later lacks such a save. That happens when a standby database is promoted
 * before it has received the last commits. Because the newest commits are the ones that
 * get lost, remembering a limited number of saves is enough.
 */
final class AcknowledgedSaves {

	private static final Log logger = LogFactory.getLog(AcknowledgedSaves.class);

	private static final int CAPACITY = 1024;

	/**
	 * How long a save is remembered. This is shorter than the retention of tombstones, so
	 * that the regular deletion of a row is not reported as a loss.
	 */
	private static final Duration MAX_AGE = Duration.ofDays(1);

	private static final int MAX_LOGGED_IDS = 10;

	private final Map<Key, Save> saves = new LinkedHashMap<>() {

		@Override
		protected boolean removeEldestEntry(Map.Entry<Key, Save> eldest) {
			return size() > CAPACITY;
		}

	};

	private final Clock clock;

	AcknowledgedSaves(Clock clock) {
		this.clock = clock;
	}

	/**
	 * Remember a save that has been committed.
	 */
	synchronized void add(String hub, StateSave save) {
		Key key = new Key(hub, save.id());
		Save previous = this.saves.remove(key);
		long revision = (previous != null && previous.epoch() == save.epoch())
				? Math.max(previous.revision(), save.revision()) : save.revision();
		this.saves.put(key, new Save(save.epoch(), revision, this.clock.millis()));
	}

	/**
	 * Remember a save that is part of an application's transaction, but only once that
	 * transaction has committed.
	 */
	void addIfCommitted(String hub, StateSave save, CompletionStage<Boolean> outcome) {
		outcome.thenAccept((committed) -> {
			if (committed) {
				add(hub, save);
			}
		});
	}

	/**
	 * Forget the save of a process whose row is deleted.
	 */
	synchronized void forget(String hub, String id) {
		this.saves.remove(new Key(hub, id));
	}

	/**
	 * Forget the saves up to the given time, because their rows may have been purged.
	 * @param until the time, in epoch milliseconds
	 */
	synchronized void forgetUntil(long until) {
		this.saves.values().removeIf((save) -> save.at() <= until);
	}

	/**
	 * Return the revision of the last acknowledged save of the same process and epoch, or
	 * {@code Long.MIN_VALUE} if none is remembered. A row with a lower revision has lost
	 * that save.
	 */
	synchronized long lowestRevision(String hub, StateSave next) {
		Save last = find(hub, next.id());
		return (last != null && last.epoch() == next.epoch()) ? last.revision() : Long.MIN_VALUE;
	}

	/**
	 * Return the remembered saves of the given processes. A query that begins after this
	 * call must find these saves, or later ones, in the rows.
	 * @return the saves by process id
	 */
	synchronized Map<String, Save> of(String hub, Collection<String> ids) {
		Map<String, Save> found = new HashMap<>();
		for (String id : ids) {
			Save save = find(hub, id);
			if (save != null) {
				found.put(id, save);
			}
		}
		return found;
	}

	private @Nullable Save find(String hub, String id) {
		Save save = this.saves.get(new Key(hub, id));
		return (save != null && this.clock.millis() - save.at() < MAX_AGE.toMillis()) ? save : null;
	}

	/**
	 * Log an error if the rows lack saves that the database has acknowledged. Each lost
	 * save is reported once.
	 * @param expected the result of {@link #of} before the rows were read
	 * @param rows the rows by process id
	 */
	void compare(String hub, Map<String, Save> expected, Map<String, Row> rows) {
		List<String> lost = new ArrayList<>();
		expected.forEach((id, save) -> {
			if (!save.isIn(rows.get(id)) && remove(new Key(hub, id), save)) {
				lost.add(id);
			}
		});
		if (!lost.isEmpty()) {
			logger.error(("The process store of hub '%s' has gone back in time: the rows of %d processes, such as %s, "
					+ "lack saves that the database had committed. Their changes may be lost, and durable messages may "
					+ "be lost or applied twice. This happens when an asynchronous standby is promoted or a backup is "
					+ "restored while nodes are running. Check these processes, and use synchronous replication")
				.formatted(hub, lost.size(), lost.stream().sorted().limit(MAX_LOGGED_IDS).toList()));
		}
	}

	private synchronized boolean remove(Key key, Save save) {
		return this.saves.remove(key, save);
	}

	private record Key(String hub, String id) {
	}

	/**
	 * A committed save.
	 *
	 * @param epoch the epoch of the row
	 * @param revision the revision of the state
	 * @param at when it was acknowledged
	 */
	record Save(long epoch, long revision, long at) {

		boolean isIn(@Nullable Row row) {
			return row != null
					&& (row.epoch() > this.epoch || (row.epoch() == this.epoch && row.revision() >= this.revision));
		}

	}

}
