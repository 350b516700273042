/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.rows;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.processhub.FailedReminder;
import io.processhub.JournalEntry;
import io.processhub.JournalQuery;
import io.processhub.StoredPage;
import io.processhub.StoredProcessInfo;
import io.processhub.StoredQuery;
import io.processhub.diagnostics.ProcessReport;
import io.processhub.directory.StoredSpec;
import io.processhub.engine.support.HubContext;
import io.processhub.journal.JournalRecord;
import io.processhub.state.ProcessResult;
import io.processhub.state.Reminder;
import io.processhub.state.Reminders;
import io.processhub.state.SnapshotFormat;
import io.processhub.store.JournalStore;
import io.processhub.store.ListedProcess;
import io.processhub.store.ProcessStore;
import io.processhub.store.StoredJournalEntry;
import io.processhub.store.StoredProcess;
import io.processhub.store.StoredState;
import io.processhub.supervisor.definition.TypeNames;

/**
 * Lists the stored processes and reads their state, without activating any of them.
 */
public final class StoreCatalog {

	/**
	 * The page size for reading rows. The type and the tag have no columns of their own,
	 * so rows are filtered in memory.
	 */
	private static final int PAGE_SIZE = 1000;

	private static final int MAX_PAGES = 20;

	private static final int SEARCHED_ROWS = 50;

	private final StoredSpecSerializer specs;

	private final HubContext context;

	private final StoreRequests store;

	public StoreCatalog(HubContext context, StoreRequests store) {
		this.context = context;
		this.store = store;
		this.specs = new StoredSpecSerializer(context.types());
	}

	public CompletionStage<StoredPage<StoredProcessInfo>> list(StoredQuery query) {
		return this.store.isUsed() ? this.store.forCaller((store) -> list(store, query))
				: CompletableFuture.completedStage(new StoredPage<>(List.of(), null));
	}

	private StoredPage<StoredProcessInfo> list(ProcessStore store, StoredQuery query) {
		List<StoredProcessInfo> found = new ArrayList<>();
		String type = (query.type() != null) ? TypeNames.currentOf(query.type(), this.context.types()) : null;
		String after = Objects.requireNonNullElse(query.cursor(), "");
		for (int part = 0; part < MAX_PAGES; part++) {
			int limit = (part == 0) ? query.limit() + 1 : PAGE_SIZE;
			List<ListedProcess> rows = store.list(this.context.hubId(),
					Objects.requireNonNullElse(query.idPrefix(), ""), after, limit);
			for (ListedProcess row : rows) {
				StoredProcessInfo process = info(row);
				if (matches(type, process.type()) && matches(query.tag(), process.tag())
						&& matches(query.asleep(), process.asleep())) {
					if (found.size() == query.limit()) {
						return new StoredPage<>(found, after);
					}
					found.add(process);
				}
				after = process.id();
			}
			if (rows.size() < limit) {
				return new StoredPage<>(found, null);
			}
		}
		return new StoredPage<>(found, after);
	}

	private static boolean matches(@Nullable Object wanted, @Nullable Object actual) {
		return wanted == null || wanted.equals(actual);
	}

	private StoredProcessInfo info(ListedProcess row) {
		StoredSpec spec = this.specs.read(row.process().id(), row.process().spec());
		Instant wakeAt = UnlistedRows.isUnlisted(row.process()) ? null : row.asleep() ? row.wakeAt()
				: SnapshotFormat.fromColumns(new StoredState(1, null, row.calls())).wakeAt();
		return new StoredProcessInfo(spec.id(), TypeNames.currentOf(spec.type(), this.context.types()), spec.tag(),
				row.asleep(), row.process().node(), Reminder.NO_DUE_TIME.equals(wakeAt) ? null : wakeAt,
				row.changedAt());
	}

	public CompletionStage<StoredPage<JournalEntry>> journal(JournalQuery query) {
		return this.store.isUsed() ? this.store.forCaller((store) -> journal(store.journal(), query))
				: CompletableFuture.completedStage(new StoredPage<>(List.of(), null));
	}

	private StoredPage<JournalEntry> journal(JournalStore store, JournalQuery query) {
		String cursor = query.cursor();
		int limit = query.limit();
		List<StoredJournalEntry> rows = store.read(this.context.hubId(), query.processId(),
				(cursor != null) ? Long.parseLong(cursor) : 0, !query.isOldestFirst(), limit + 1,
				Instant.ofEpochMilli(this.context.scheduler().sharedTimeMillis()));
		return new StoredPage<>(rows.stream().limit(limit).map(JournalRecord::read).toList(),
				(rows.size() > limit) ? Long.toString(rows.get(limit - 1).id()) : null);
	}

	public CompletionStage<Optional<String>> state(String id) {
		return (this.store.isUsed() && id.indexOf(0) < 0)
				? this.store.forCaller((store) -> Optional.ofNullable(store.state(this.context.hubId(), id).state())
					.map((json) -> new String(json, StandardCharsets.UTF_8).strip()))
				: CompletableFuture.completedStage(Optional.empty());
	}

	/**
	 * Read the committed result and reminders of a process.
	 */
	public CompletionStage<ProcessReport.Stored> inspect(String id) {
		if (!this.store.isUsed() || id.indexOf(0) >= 0) {
			return CompletableFuture.completedStage(ProcessReport.Stored.NOTHING);
		}
		return this.store.forCaller((store) -> {
			Reminders reminders = SnapshotFormat.fromColumns(store.state(this.context.hubId(), id)).reminders();
			ProcessResult result = ProcessResult.of(reminders);
			return new ProcessReport.Stored(find(store, id).orElse(null),
					(result != null) ? new ProcessReport.Result(result.failed(),
							result.types().stream().findFirst().orElse(null), result.text()) : null,
					summarize(reminders), List.of(), 0, List.of(), false);
		});
	}

	private Optional<StoredProcessInfo> find(ProcessStore store, String id) {
		// With some collations, a prefix that matches nothing scans the rest of the index
		if (!store.contains(this.context.hubId(), id)) {
			return Optional.empty();
		}
		return store.list(this.context.hubId(), id, "", 1)
			.stream()
			.filter((row) -> row.process().id().equals(id))
			.map(this::info)
			.findFirst();
	}

	/**
	 * Find the passivated processes among the first ids with a prefix. The prefix is
	 * passed as a cursor, which limits the rows that are read under any collation.
	 */
	public CompletionStage<List<String>> findPassivated(String prefix) {
		if (!this.store.isUsed() || prefix.indexOf(0) >= 0) {
			return CompletableFuture.completedStage(List.of());
		}
		String hub = this.context.hubId();
		return this.store.forCaller((store) -> Stream
			.concat(store.asleep(hub, List.of(prefix)).stream(),
					store.list(hub, "", prefix, SEARCHED_ROWS)
						.stream()
						.filter(ListedProcess::asleep)
						.map(ListedProcess::process))
			.map(StoredProcess::id)
			.filter((id) -> id.startsWith(prefix))
			.toList());
	}

	/**
	 * Return the failed reminders in the next rows, with the id of the last row that was
	 * examined as the cursor.
	 * @param wanted the number of reminders after which no further row is examined
	 */
	public CompletionStage<StoredPage<FailedReminder>> failedReminders(String after, int wanted) {
		if (!this.store.isUsed()) {
			return CompletableFuture.completedStage(new StoredPage<>(List.of(), null));
		}
		return this.store.forCaller((store) -> {
			List<FailedReminder> found = new ArrayList<>();
			int examined = 0;
			for (ListedProcess row : store.list(this.context.hubId(), "", after, PAGE_SIZE)) {
				found.addAll(remindersOf(store, row).failed(row.process().id()));
				if (++examined == PAGE_SIZE || found.size() >= wanted) {
					return new StoredPage<>(found, row.process().id());
				}
			}
			return new StoredPage<>(found, null);
		});
	}

	private Reminders remindersOf(ProcessStore store, ListedProcess row) {
		String id = row.process().id();
		StoredState state = (row.calls() == null && row.wakeAt() != null) ? store.state(this.context.hubId(), id)
				: new StoredState(1, null, row.calls());
		try {
			return SnapshotFormat.fromColumns(state).reminders();
		}
		catch (RuntimeException ex) {
			this.store.projected().warnSkipped(id, "reminders", ex);
			return Reminders.NONE;
		}
	}

	private static List<ProcessReport.ReminderSummary> summarize(Reminders reminders) {
		return reminders.byName()
			.entrySet()
			.stream()
			.filter((entry) -> Reminders.isOfApplication(entry.getKey()))
			.sorted(Comparator.comparingLong((entry) -> entry.getValue().due()))
			.map((entry) -> {
				Reminder reminder = entry.getValue();
				return new ProcessReport.ReminderSummary(entry.getKey(),
						reminder.isScheduled() ? Instant.ofEpochMilli(reminder.due()) : null, reminder.period(),
						reminder.cron(), reminder.error());
			})
			.toList();
	}

}
