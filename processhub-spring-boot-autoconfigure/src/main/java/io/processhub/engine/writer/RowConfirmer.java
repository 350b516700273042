/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.writer;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

import io.processhub.StopReason;
import io.processhub.engine.database.BatchPart;
import io.processhub.engine.database.RequestKind;
import io.processhub.engine.database.StoreAccess;
import io.processhub.engine.rows.LostCommits;
import io.processhub.engine.rows.StoredProcesses;
import io.processhub.engine.support.HubContext;
import io.processhub.logging.ErrorText;
import io.processhub.logging.EscapingLog;
import io.processhub.logging.RateLimitedLog;
import io.processhub.store.EntryVersion;
import io.processhub.store.StoreRefusedException;
import io.processhub.supervisor.persistence.Assignment;
import io.processhub.time.Backoff;

/**
 * Confirms that instances still own their processes, by reading the epoch in the database
 * row of each process. This is sufficient because a new owner raises that epoch before it
 * handles a message. An instance is stopped if its row has another epoch, or has
 * {@linkplain LostCommits lost commits}.
 * <p>
 * Confirmations that accumulate while queries are in flight share the next query. Failed
 * queries are retried.
 */
final class RowConfirmer {

	private static final Log logger = EscapingLog.of(RowConfirmer.class);

	private static final Backoff BACKOFF = Backoff.fixed(Duration.ofMillis(200));

	private final HubContext context;

	private final StoreAccess store;

	private final Fence fence;

	private final LostCommits lostCommits;

	private final int maxQueries;

	private final RateLimitedLog warnings;

	private final Deque<Confirmation> waiting = new ArrayDeque<>();

	/**
	 * The number of queries that are in flight or wait for their retry.
	 */
	private int queries;

	RowConfirmer(HubContext context, StoreAccess store, Fence fence, LostCommits lostCommits, int maxQueries) {
		this.lostCommits = lostCommits;
		this.context = context;
		this.store = store;
		this.fence = fence;
		this.maxQueries = maxQueries;
		this.warnings = new RateLimitedLog(logger, context.scheduler()::nanoTime);
	}

	void confirm(Confirmation confirmation) {
		synchronized (this) {
			this.waiting.add(confirmation);
			if (this.queries >= this.maxQueries) {
				return;
			}
			this.queries++;
		}
		next();
	}

	private void next() {
		this.store.executor().execute(this::query);
	}

	private void query() {
		Map<Confirmation, Expected> batch = nextBatch();
		if (batch.isEmpty()) {
			return;
		}
		AtomicBoolean failed = new AtomicBoolean();
		this.store.<Confirmation, Verdict>execute(RequestKind.READ, List.copyOf(batch.keySet()), (store, some) -> {
			Map<String, EntryVersion> rows = store.versions(this.context.hubId(),
					some.stream().map(Confirmation::id).distinct().toList());
			return some.stream()
				.map((each) -> compare(each.id(), Objects.requireNonNull(batch.get(each)), rows.get(each.id())))
				.toList();
		}, (part) -> {
			Throwable failure = part.failure();
			if (failure == null || failure instanceof StoreRefusedException) {
				this.context.background().execute(() -> finish(part));
			}
			else {
				failed.set(true);
				retryLater(part.entries(), failure);
			}
		});
		if (failed.get()) {
			this.context.retryLater(BACKOFF, this::next);
		}
		else {
			next();
		}
	}

	private Verdict compare(String id, Expected expected, @Nullable EntryVersion row) {
		if (this.lostCommits.stopIfBehind(id, expected.epoch(), expected.base(), row)) {
			return Verdict.BEHIND;
		}
		return (row != null && row.isRunningUnder(expected.epoch())) ? Verdict.OWNED : Verdict.NOT_OWNED;
	}

	private void retryLater(List<Confirmation> confirmations, Throwable failure) {
		this.context.retryLater(BACKOFF, () -> confirmations.forEach(this::confirm));
		this.warnings.warn(() -> "Hub '%s' could not confirm in its store that it owns %d processes, and retries: %s"
			.formatted(this.context.hubId(), confirmations.size(), ErrorText.withRoot(failure)));
	}

	/**
	 * Take the confirmations for the next query, each with the row that it expects. If no
	 * confirmation is waiting, decrement the number of queries in flight and return an
	 * empty map.
	 */
	private Map<Confirmation, Expected> nextBatch() {
		Map<Confirmation, Expected> batch = new LinkedHashMap<>();
		while (batch.isEmpty()) {
			List<Confirmation> taken = new ArrayList<>();
			synchronized (this) {
				if (this.waiting.isEmpty()) {
					this.queries--;
					break;
				}
				while (!this.waiting.isEmpty() && taken.size() < StoredProcesses.BATCH) {
					taken.add(this.waiting.remove());
				}
			}
			for (Confirmation each : taken) {
				Assignment assignment = each.done().isDone() ? null : each.assignment().get();
				if (assignment != null) {
					batch.put(each,
							new Expected(assignment.epoch(), this.lostCommits.base(each.id(), assignment.epoch())));
				}
			}
		}
		return batch;
	}

	private void finish(BatchPart<Confirmation, Verdict> part) {
		for (int i = 0; i < part.entries().size(); i++) {
			finish(part.entries().get(i), (part.failure() == null) ? part.results().get(i) : Verdict.NOT_OWNED,
					part.failure());
		}
	}

	private void finish(Confirmation confirmation, Verdict verdict, @Nullable Throwable refusal) {
		if (verdict == Verdict.OWNED) {
			confirmation.done().complete(null);
		}
		else if (refusal != null) {
			confirmation.done().completeExceptionally(refusal);
		}
		else if (verdict == Verdict.NOT_OWNED && !confirmation.done().isDone()
				&& confirmation.assignment().get() != null) {
			this.fence.stop(confirmation.id(), this.fence.supervisor().epoch(confirmation.id()), StopReason.FENCED);
		}
	}

	/**
	 * A request to confirm the ownership of a process.
	 *
	 * @param id the process id
	 * @param assignment returns the assignment with which the instance claimed its
	 * database row, or {@code null} once the instance has ended
	 * @param done completed when the store has confirmed the ownership. During an outage
	 * of the store, the directory may confirm it instead
	 */
	record Confirmation(String id, Supplier<@Nullable Assignment> assignment, CompletableFuture<Void> done) {
	}

	private record Expected(long epoch, long base) {
	}

	private enum Verdict {

		OWNED, NOT_OWNED, BEHIND

	}

}
