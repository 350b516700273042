/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.messages;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;

import io.processhub.engine.support.HubContext;
import io.processhub.store.RunRecord;
import io.processhub.store.RunUpdate;

/**
 * Reads and writes {@link RunRecord run records}, with retries. Concurrent requests share
 * their round trips, so that the failover of many processes stays fast. Thread-safe.
 */
final class RunRecords {

	private final RequestBatcher<List<Long>, Map<Long, RunRecord>> reads;

	private final RequestBatcher<RunUpdate, Boolean> writes;

	private final MessageTable table;

	RunRecords(HubContext context, MessageTable table) {
		this.table = table;
		this.reads = new RequestBatcher<>(context.background(), 1, ReservedRead.MAX_PROCESSES, this::readAll);
		this.writes = new RequestBatcher<>(context.background(), 1, ReservedRead.MAX_PROCESSES, this::writeAll);
	}

	/**
	 * Return the records of those of the given messages that are still waiting.
	 */
	CompletionStage<Map<Long, RunRecord>> read(List<Long> ids) {
		return this.reads.submit(ids)
			.thenApply((records) -> ids.stream()
				.filter(records::containsKey)
				.collect(Collectors.toMap((id) -> id, (id) -> records.getOrDefault(id, RunRecord.NONE))))
			.exceptionallyCompose((failure) -> this.table.retry(failure, () -> read(ids)));
	}

	private CompletionStage<Map<Long, RunRecord>> readAll(List<List<Long>> batch) {
		List<Long> ids = batch.stream().flatMap(List::stream).distinct().toList();
		return this.table.query((store, hub) -> store.findRuns(hub, ids));
	}

	/**
	 * Write a record. If its batch fails, the record is retried alone, so that a locked
	 * row does not hold up other messages.
	 */
	CompletionStage<Boolean> write(RunUpdate update) {
		return this.writes.submit(update)
			.exceptionallyCompose(
					(failure) -> this.table.changeWithRetries((store, hub) -> store.updateRuns(hub, List.of(update))));
	}

	/**
	 * Write a record, unless it has changed since it was read. The node of the last run
	 * may have removed its start in the meantime, and a plain write of a probe would
	 * restore that start.
	 */
	CompletionStage<Boolean> writeIfUnchanged(RunRecord read, RunUpdate update) {
		return this.table.changeWithRetries((store, hub) -> store.compareAndSetRun(hub, read, update));
	}

	private CompletionStage<Boolean> writeAll(List<RunUpdate> batch) {
		return this.table.change((store, hub) -> store.updateRuns(hub, batch));
	}

}
