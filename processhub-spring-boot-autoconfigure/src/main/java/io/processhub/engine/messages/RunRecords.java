/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.messages;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.processhub.engine.support.CoalescingTask;
import io.processhub.engine.support.HubContext;

/**
 * Reads and writes {@link RunRecord run records}, with retries. Concurrent requests share
 * their round trips, so that the failover of many processes stays fast. Thread-safe.
 */
final class RunRecords {

	private final Queue<Read> reads = new ConcurrentLinkedQueue<>();

	private final Queue<Write> writes = new ConcurrentLinkedQueue<>();

	private final CoalescingTask readTask;

	private final CoalescingTask writeTask;

	private final MessageTable table;

	RunRecords(HubContext context, MessageTable table) {
		this.table = table;
		this.readTask = new CoalescingTask(context.background(), "Reading recorded starts", this::readNext);
		this.writeTask = new CoalescingTask(context.background(), "Recording starts", this::writeNext);
	}

	/**
	 * Return the records of those of the given messages that are still waiting.
	 */
	CompletionStage<Map<Long, RunRecord>> read(List<Long> ids) {
		Read read = new Read(ids, new CompletableFuture<>());
		this.reads.add(read);
		this.readTask.trigger();
		return read.query()
			.thenCompose((query) -> query)
			.thenApply((errors) -> ids.stream()
				.filter(errors::containsKey)
				.collect(Collectors.toMap((id) -> id, (id) -> RunRecord.parse(errors.getOrDefault(id, "")))))
			.exceptionallyCompose((failure) -> this.table.retry(failure, () -> read(ids)));
	}

	private CompletionStage<?> readNext() {
		List<Read> batch = take(this.reads, this.readTask);
		if (batch.isEmpty()) {
			return CompletableFuture.completedStage(null);
		}
		List<Long> ids = batch.stream().flatMap((read) -> read.ids().stream()).distinct().toList();
		CompletionStage<Map<Long, String>> query = this.table
			.query((store, hub) -> this.table.workflows().findErrors(hub, ids));
		return query.whenComplete((errors, failure) -> batch.forEach((read) -> read.query().complete(query)));
	}

	/**
	 * Write a record. If its batch fails, the record is retried alone, so that a locked
	 * row does not hold up other messages.
	 */
	CompletionStage<Boolean> write(long id, RunRecord record) {
		Write write = new Write(id, MessageTable.toStorable(record.text()), new CompletableFuture<>());
		this.writes.add(write);
		this.writeTask.trigger();
		return write.change()
			.thenCompose((change) -> change)
			.exceptionallyCompose(
					(failure) -> this.table.changeWithRetries((store, hub) -> MessageTable.writeError(write.text(),
							new RunRecord(record.starts(), record.probedAt(), "").text(),
							(text) -> this.table.workflows().replaceErrors(hub, Map.of(id, text)))));
	}

	private CompletionStage<?> writeNext() {
		List<Write> batch = take(this.writes, this.writeTask);
		if (batch.isEmpty()) {
			return CompletableFuture.completedStage(null);
		}
		Map<Long, String> errors = new HashMap<>();
		batch.forEach((write) -> errors.put(write.id(), write.text()));
		CompletionStage<Boolean> change = this.table
			.change((store, hub) -> this.table.workflows().replaceErrors(hub, errors));
		return change.whenComplete((written, failure) -> batch.forEach((write) -> write.change().complete(change)));
	}

	private static <T> List<T> take(Queue<T> requests, CoalescingTask task) {
		List<T> batch = Stream.generate(requests::poll)
			.limit(ReservedRead.MAX_PROCESSES)
			.takeWhile(Objects::nonNull)
			.toList();
		if (!requests.isEmpty()) {
			task.trigger();
		}
		return batch;
	}

	private record Read(List<Long> ids, CompletableFuture<CompletionStage<Map<Long, String>>> query) {
	}

	private record Write(long id, String text, CompletableFuture<CompletionStage<Boolean>> change) {
	}

}
