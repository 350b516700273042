/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor;

import java.util.List;
import java.util.concurrent.CompletionStage;

import org.jspecify.annotations.Nullable;

import org.springframework.util.Assert;
import org.springframework.util.ClassUtils;

import io.processhub.JournalEntry;
import io.processhub.journal.EntryBuilder;
import io.processhub.state.PendingMessage;
import io.processhub.state.ProcessResult;
import io.processhub.store.NewMessage;
import io.processhub.store.RequestChange;
import io.processhub.supervisor.persistence.StoreCommits;

/**
 * Gives a handler access to the result of its {@code STORE} process, and to the requests
 * that wait for the result. All changes are part of the next commit of the state.
 */
public final class ResultSlot {

	private static final int MAX_WAITING = 500;

	private static final int MAX_WAITING_LENGTH = 4 << 20;

	private final Cell cell;

	private final StoreCommits commits;

	ResultSlot(Cell cell, StoreCommits commits) {
		this.cell = cell;
		this.commits = commits;
	}

	public String processId() {
		return this.cell.id;
	}

	public @Nullable ProcessResult result() {
		synchronized (this.cell) {
			return ProcessResult.of(this.cell.reminders());
		}
	}

	/**
	 * Return the bodies of the requests that wait for the result.
	 */
	public List<byte[]> waiting() {
		synchronized (this.cell) {
			return this.cell.persistence().requests().awaiting();
		}
	}

	/**
	 * Set the result, and send the replies to the waiting requests.
	 * @return a stage that completes with whether the result is known to be committed
	 */
	public CompletionStage<Boolean> set(ProcessResult result, List<NewMessage> replies) {
		synchronized (this.cell) {
			this.cell.reminderScheduler().change(ProcessResult.REMINDER_NAME, result.toReminder());
			replies.forEach(this.commits::include);
			// A message change also keeps an outage copy from standing in for the commit
			CompletionStage<Boolean> committed = this.commits.include(DurableDelivery.OWNERSHIP_CHECK).committed();
			committed.thenAccept(this::onSettled);
			HandlerJournal handler = HandlerJournal.of(this.cell);
			if (handler != null) {
				handler.add(toJournalEntry(handler, result), committed);
			}
			return committed;
		}
	}

	private static NewMessage toJournalEntry(HandlerJournal handler, ProcessResult result) {
		String type = result.types().isEmpty() ? "null" : result.types().get(0);
		EntryBuilder entry = handler.journal()
			.entry(JournalEntry.Kind.COMPLETION, ClassUtils.getShortName(type))
			.traceId(handler.traceId());
		return result.failed() ? entry.error(type, result.text()).build(JournalEntry.Outcome.FAILED, null)
				: entry.content(() -> result.types().isEmpty() ? null : result.text().strip()).build();
	}

	private void onSettled(boolean committed) {
		if (committed) {
			synchronized (this.cell) {
				this.cell.persistence().requests().onResultCommitted();
			}
		}
	}

	PendingMessage await(RequestChange.Accept request) {
		List<byte[]> waiting = waiting();
		long length = request.body().length + waiting.stream().mapToLong((body) -> body.length).sum();
		Assert.state(waiting.size() < MAX_WAITING && length <= MAX_WAITING_LENGTH, () -> this.cell.context.describe(
				this.cell.id,
				"at most %d requests of together %d MB can wait for its result; keep the ids of further processes in the state, and send them durable messages"
					.formatted(MAX_WAITING, MAX_WAITING_LENGTH >> 20)));
		return this.commits.include(request);
	}

}
