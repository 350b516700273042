/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.messages;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;

import io.processhub.engine.support.HubContext;

/**
 * Reads and writes {@link RunRecord run records}, with retries. Concurrent requests share
 * their round trips, so that the failover of many processes stays fast. Thread-safe.
 */
final class RunRecords {

	private final RequestBatcher<List<Long>, Map<Long, String>> reads;

	private final RequestBatcher<Write, Boolean> writes;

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
			.thenApply((errors) -> ids.stream()
				.filter(errors::containsKey)
				.collect(Collectors.toMap((id) -> id, (id) -> RunRecord.parse(errors.getOrDefault(id, "")))))
			.exceptionallyCompose((failure) -> this.table.retry(failure, () -> read(ids)));
	}

	private CompletionStage<Map<Long, String>> readAll(List<List<Long>> batch) {
		List<Long> ids = batch.stream().flatMap(List::stream).distinct().toList();
		return this.table.query((store, hub) -> this.table.store().findErrors(hub, ids));
	}

	/**
	 * Write a record. If its batch fails, the record is retried alone, so that a locked
	 * row does not hold up other messages. The failure may have been a failover of the
	 * database, after which the id can belong to another message.
	 */
	CompletionStage<Boolean> write(long id, long stamp, RunRecord record) {
		Write write = new Write(id, MessageTable.toStorable(record.text()));
		return this.writes.submit(write)
			.exceptionallyCompose((failure) -> this.table.changeWithRetries((store, hub) -> {
				if (this.table.store().find(hub, id).filter((message) -> message.stamp() == stamp).isPresent()) {
					MessageTable.writeError(write.text(), new RunRecord(record.starts(), record.probedAt(), "").text(),
							(text) -> this.table.store().replaceErrors(hub, Map.of(id, text)));
				}
			}));
	}

	/**
	 * Add a probe to a record, unless the record has changed since it was read. The node
	 * of the last run may have removed its start in the meantime, and a plain write would
	 * restore that start.
	 */
	CompletionStage<Boolean> writeProbe(long id, RunRecord read, long probedAt) {
		String probed = MessageTable.toStorable(read.withProbe(probedAt).text());
		return this.table
			.changeWithRetries((store, hub) -> this.table.store().compareAndSetError(hub, id, read.text(), probed));
	}

	private CompletionStage<Boolean> writeAll(List<Write> batch) {
		Map<Long, String> errors = new HashMap<>();
		batch.forEach((write) -> errors.put(write.id(), write.text()));
		return this.table.change((store, hub) -> this.table.store().replaceErrors(hub, errors));
	}

	private record Write(long id, String text) {

	}

}
