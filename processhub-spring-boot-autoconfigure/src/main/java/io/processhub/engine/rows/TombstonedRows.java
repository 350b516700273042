/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.rows;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;

import org.jspecify.annotations.Nullable;

import io.processhub.directory.ProcessRecord;
import io.processhub.engine.support.HubContext;
import io.processhub.engine.support.TimeLimit;
import io.processhub.state.SnapshotFormat;
import io.processhub.store.ProcessStore;
import io.processhub.store.RemoveRequest;
import io.processhub.store.SleepRequest;
import io.processhub.store.StoredState;
import io.processhub.supervisor.definition.ProcessType;
import io.processhub.wire.WireException;

/**
 * Cleans up rows that are marked as running although the directory has a tombstone for
 * their process. Otherwise the process would be recovered from its row once the tombstone
 * has expired.
 * <p>
 * Normally the row is removed. In two cases it is marked as passivated instead, and keeps
 * its state for the next start:
 * <ul>
 * <li>The process may be passivated when idle.</li>
 * <li>The row has a state, and the tombstone comes from a {@linkplain TimedOutStarts
 * start that has timed out} or from an {@linkplain UnlistedRows unlisted} process.</li>
 * </ul>
 */
final class TombstonedRows {

	/**
	 * The time that a removal which is still being retried gets before its process
	 * resumes.
	 */
	private static final Duration RESUME_DELAY = Duration.ofSeconds(30);

	private final HubContext context;

	private final StoreRequests store;

	private final TimedOutStarts timedOutStarts;

	TombstonedRows(HubContext context, StoreRequests store, TimedOutStarts timedOutStarts) {
		this.context = context;
		this.store = store;
		this.timedOutStarts = timedOutStarts;
	}

	/**
	 * Try once to remove or passivate the given rows. If that fails, the next scan of
	 * {@link OrphanedRowRecovery} finds them again.
	 * @param records the records that were made from the rows
	 * @return completes when the store has replied
	 */
	CompletionStage<?> retire(List<ProcessRecord> records) {
		Map<ProcessRecord, CompletableFuture<Boolean>> marked = new LinkedHashMap<>();
		records.forEach((record) -> marked.put(record, this.timedOutStarts.isMarked(record).toCompletableFuture()));
		CompletionStage<Void> known = CompletableFuture.allOf(marked.values().toArray(CompletableFuture[]::new));
		return TimeLimit.withDirectoryTimeout(this.context, "the tombstones of orphaned rows", known)
			.thenCompose((all) -> this.store.skippingLocked(records, (store, some) -> {
				retire(store, some, (record) -> Objects.requireNonNull(marked.get(record)).join());
				return List.of();
			}));
	}

	private void retire(ProcessStore store, List<ProcessRecord> records, Predicate<ProcessRecord> timedOut) {
		List<RemoveRequest> removals = new ArrayList<>();
		List<SleepRequest> passivations = new ArrayList<>();
		for (ProcessRecord record : records) {
			ProcessType type = this.context.types().get(record.spec().type());
			boolean mayPassivate = type != null && type.idle(record.id()) != null;
			if (mayPassivate || (timedOut.test(record) && mayHaveState(store, this.context.hubId(), record))) {
				// Add 1 to get the epoch of the row, because DirectoryRestorer.record()
				// has subtracted 1
				passivations.add(new SleepRequest(record.id(), record.epoch() + 1,
						mayPassivate ? wakeAt(store, record.id()) : null));
			}
			else {
				removals.add(new RemoveRequest(record.id(), record.incarnation(), 0, 0));
			}
		}
		if (this.store.projected().isUsed()) {
			this.store.projected().finishInBackground(this.store.projected().beginRemoval(removals));
		}
		else if (!removals.isEmpty()) {
			store.remove(this.context.hubId(), removals);
			this.store.projected().listener().afterRemoval(removals.stream().map(RemoveRequest::id).toList());
		}
		if (!passivations.isEmpty()) {
			store.sleep(this.context.hubId(), passivations);
		}
	}

	/**
	 * Return when to activate a process for its next reminder. If the reminders cannot be
	 * read here, the process is activated once, so that its instance schedules them.
	 */
	private @Nullable Instant wakeAt(ProcessStore store, String id) {
		Instant earliest = Instant.ofEpochMilli(this.context.scheduler().sharedTimeMillis()).plus(RESUME_DELAY);
		try {
			Instant due = SnapshotFormat.fromColumns(store.state(this.context.hubId(), id)).wakeAt();
			return (due != null && due.isBefore(earliest)) ? earliest : due;
		}
		catch (WireException ex) {
			return earliest;
		}
	}

	static boolean mayHaveState(ProcessStore store, String hub, ProcessRecord record) {
		StoredState state = store.state(hub, record.id());
		return state.state() != null || state.calls() != null
				|| !store.messages().findWithRequests(hub, List.of(record.id())).isEmpty();
	}

}
