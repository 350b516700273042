/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.backlog;

import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.function.LongPredicate;
import java.util.stream.LongStream;

import org.jspecify.annotations.Nullable;

import io.processhub.MessageInfo;
import io.processhub.diagnostics.BulkProgress;
import io.processhub.diagnostics.BulkProgress.Status;
import io.processhub.diagnostics.BulkRequest;
import io.processhub.diagnostics.SelectionDigest;
import io.processhub.engine.backlog.MessageGroups.ScanPosition;
import io.processhub.store.MessageStore;

/**
 * Executes a {@link BulkRequest} in two scans. The first scan fixes the ids of the
 * messages, and the second changes them in batches. A message that fails again is
 * therefore not redriven twice: it is either behind the position of the scan, or has a
 * new id. Not thread-safe.
 */
final class BulkOperation {

	private static final int BATCH = 250;

	private final BulkRequest request;

	private final MessageBacklog backlog;

	private final LongPredicate counted;

	private LongStream.Builder found = LongStream.builder();

	private long[] sortedIds = {};

	private SelectionDigest selection = SelectionDigest.EMPTY;

	private ScanPosition position = ScanPosition.START;

	private Status status = Status.SELECTING;

	private @Nullable String reason;

	private long changed;

	BulkOperation(BulkRequest request, MessageBacklog backlog, LongPredicate counted) {
		this.counted = counted;
		this.request = request;
		this.backlog = backlog;
	}

	/**
	 * Process the next page. A step that throws an exception can be retried. Blocks.
	 * @return the time that the step must take to comply with the rate
	 */
	Duration step(MessageStore store, String hub) {
		long before = this.changed;
		if (this.status == Status.SELECTING) {
			select(read(store, hub, CauseCounter.PAGE));
		}
		else if (this.status == Status.RUNNING) {
			change(store, hub, read(store, hub, BATCH));
		}
		return Duration.ofMillis((this.changed - before) * 1000 / this.request.rate());
	}

	private List<MessageInfo> read(MessageStore store, String hub, int size) {
		return this.position.read(store, hub, this.request.status(), this.request.filter().process(), size);
	}

	private void select(List<MessageInfo> page) {
		SelectionDigest confirmed = this.request.confirmed();
		// A summary that has reached its time limit covers only the first matches
		long limit = (confirmed != null) ? confirmed.count() : Long.MAX_VALUE;
		page.stream()
			.filter((message) -> this.counted.test(message.id()) && this.request.matches(message))
			.limit(limit - this.selection.count())
			.forEach((message) -> {
				this.found.add(message.id());
				this.selection = this.selection.plus(SelectionDigest.of(message.id()));
			});
		if (page.size() == CauseCounter.PAGE && this.selection.count() < limit) {
			this.position = ScanPosition.after(page.getLast());
		}
		else if (confirmed != null && !confirmed.equals(this.selection.withSummary(confirmed.summary()))) {
			end(Status.REFUSED,
					"Nothing was changed, because the filter selects other dead letters than the confirmed ones. "
							+ "Review them again");
		}
		else {
			this.sortedIds = this.found.build().sorted().toArray();
			this.found = LongStream.builder();
			this.position = ScanPosition.START;
			this.status = Status.RUNNING;
		}
	}

	private void change(MessageStore store, String hub, List<MessageInfo> page) {
		List<MessageInfo> batch = page.stream()
			.filter((message) -> Arrays.binarySearch(this.sortedIds, message.id()) >= 0
					&& this.request.matches(message))
			.limit(this.request.rate())
			.toList();
		if (!batch.isEmpty()) {
			this.changed += this.backlog.changeAll(store, hub, this.request, batch);
		}
		boolean limited = batch.size() == this.request.rate();
		if (this.changed == this.selection.count() || (!limited && page.size() < BATCH)) {
			end(Status.COMPLETED, null);
		}
		else {
			this.position = ScanPosition.after(limited ? batch.getLast() : page.get(BATCH - 1));
		}
	}

	void end(Status status, @Nullable String reason) {
		this.status = status;
		this.reason = reason;
	}

	BulkProgress progress(String id, Instant now) {
		return new BulkProgress(id, this.request.action(), this.status, this.selection.count(), this.changed, now,
				this.reason);
	}

}
