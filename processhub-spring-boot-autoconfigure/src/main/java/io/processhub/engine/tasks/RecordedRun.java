/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.tasks;

import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

import io.processhub.MessageInfo;
import io.processhub.MessageStatus;
import io.processhub.engine.messages.LostRunsException;
import io.processhub.engine.messages.MessageTable;
import io.processhub.engine.messages.ReceivedMessage;
import io.processhub.supervisor.definition.TaskType;

/**
 * A run whose start is stored before the task begins. The record is a prefix of the last
 * error of the message, so any result removes it without a further write. A record that
 * the next run finds therefore stands for a lost run.
 */
final class RecordedRun {

	/**
	 * The text that precedes the number of starts. Part of the persistence format.
	 */
	private static final String PREFIX = "Starts without a result: ";

	private static final Pattern RECORD = Pattern.compile(PREFIX + "(\\d)(.*)", Pattern.DOTALL);

	/**
	 * The first recorded run is not isolated, so its loss says nothing about the task.
	 */
	private static final int MIN_RUNS = 2;

	private static final int MAX_RUNS = 3;

	private final CompletableFuture<Boolean> cancelled = new CompletableFuture<>();

	/**
	 * The message as it was before the start was recorded, or {@code null} if there is no
	 * record to remove.
	 */
	private @Nullable MessageInfo original;

	/**
	 * The last write, or the wait of a run that the gate has refused.
	 */
	private CompletionStage<?> pending = CompletableFuture.completedStage(null);

	private final MessageTable table;

	private final SuspectGate gate;

	private final ReceivedMessage task;

	private final int limit;

	RecordedRun(MessageTable table, SuspectGate gate, TaskType type, ReceivedMessage task) {
		this.table = table;
		this.gate = gate;
		this.task = task;
		int declared = type.method().redelivery().maxAttempts();
		this.limit = Math.max(MIN_RUNS, Math.min(MAX_RUNS, (declared > 0) ? declared : table.policy().maxAttempts()));
	}

	/**
	 * Record the start, unless the task is gone or must wait for its turn.
	 * @param finished completes when the result of the run has been stored
	 * @return a stage of whether the task may begin, which fails with a
	 * {@link LostRunsException} if the task has lost too many runs
	 */
	CompletionStage<Boolean> begin(CompletableFuture<Boolean> finished) {
		return read().thenCompose((found) -> (!found.isEmpty() && found.get(0).id() == this.task.id())
				? begin(found.get(0), finished) : CompletableFuture.completedStage(false));
	}

	private CompletionStage<List<MessageInfo>> read() {
		return this.table.query(
				(store, hub) -> store.listOf(hub, MessageStatus.WAITING, this.task.processId(), this.task.id() - 1, 1))
			.exceptionallyCompose((failure) -> this.table.retry(failure, this::read));
	}

	private synchronized CompletionStage<Boolean> begin(MessageInfo message, CompletableFuture<Boolean> finished) {
		if (this.cancelled.isDone()) {
			return CompletableFuture.completedStage(false);
		}
		String error = Objects.requireNonNullElse(message.error(), "");
		Matcher record = RECORD.matcher(error);
		int lost = record.matches() ? Integer.parseInt(record.group(1)) : 0;
		if (lost >= this.limit) {
			throw new LostRunsException(lost);
		}
		String count = PREFIX + (lost + 1);
		String rest = (lost > 0) ? record.group(2) : (error.isEmpty() ? "" : "; last error: " + error);
		CompletableFuture<?> nextTurn = (lost > 0) ? this.gate.tryEnter(message.id(), lost + 1 == this.limit, finished)
				: null;
		if (nextTurn != null) {
			this.pending = CompletableFuture.anyOf(nextTurn, this.cancelled);
			return CompletableFuture.completedStage(false);
		}
		CompletionStage<Boolean> written = this.table.changeWithRetries((store, hub) -> MessageTable
			.writeError(count + rest, count, (text) -> this.table.workflows().replaceError(hub, message.id(), text)));
		this.original = message;
		this.pending = written;
		return written;
	}

	/**
	 * Do not count this run, even if the node ends before the task does.
	 */
	void cancel() {
		this.cancelled.complete(true);
		revert();
	}

	/**
	 * Remove the record of a run that has no result but was not lost.
	 * @return a stage that completes when the task may return to its queue
	 */
	synchronized CompletionStage<?> revert() {
		MessageInfo before = this.original;
		if (before != null) {
			this.original = null;
			this.pending = this.pending.thenCompose((written) -> this.table.changeWithRetries(
					(store, hub) -> this.table.workflows().replaceError(hub, before.id(), before.error())));
		}
		return this.pending;
	}

}
