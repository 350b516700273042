/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.messages;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

import org.apache.commons.logging.Log;

import io.processhub.JournalEntry.Kind;
import io.processhub.engine.database.RequestKind;
import io.processhub.engine.lifecycle.StopPreparation;
import io.processhub.engine.support.HubContext;
import io.processhub.engine.support.TimeLimit;
import io.processhub.logging.ErrorText;
import io.processhub.logging.EscapingLog;
import io.processhub.store.NewMessage;

/**
 * Records a stop or reset in the journals of its processes. The entries precede the
 * removal, because the store accepts none for a removed process. A failure is only
 * logged, so that a journal never prevents a stop.
 */
public final class StopRecorder implements StopPreparation {

	private static final Log logger = EscapingLog.of(StopRecorder.class);

	private static final int BATCH = 100;

	private final HubContext context;

	private final WorkflowMessages messages;

	private final String operation;

	private final String sender;

	public StopRecorder(HubContext context, WorkflowMessages messages, String operation, String sender) {
		this.context = context;
		this.messages = messages;
		this.operation = operation;
		this.sender = sender;
	}

	@Override
	public CompletionStage<?> prepare(List<String> ids, Duration timeout) {
		List<NewMessage> entries = ids.stream()
			.flatMap((id) -> Stream.ofNullable(this.messages.journals().of(id)))
			.map((journal) -> journal.entry(Kind.STOP, this.operation).sender(this.sender).build())
			.toList();
		if (entries.isEmpty()) {
			return CompletableFuture.completedStage(null);
		}
		Duration limit = timeout.dividedBy(4);
		long deadline = this.context.now() + limit.toNanos();
		CompletionStage<Boolean> appended = this.messages.table()
			.query(RequestKind.WRITE, (store, hub) -> append(hub, entries, deadline));
		return TimeLimit.withTimeout(this.context, appended, limit, () -> false).handleAsync((complete, failure) -> {
			if (failure != null || !complete) {
				logger.warn(
						"Hub '%s' may not have recorded the %s of %d processes in their journals, the first is '%s': %s"
							.formatted(this.context.hubId(), this.operation, entries.size(), entries.get(0).processId(),
									(failure != null) ? ErrorText.withRoot(failure)
											: "The database has not responded in time"));
			}
			return true;
		}, this.context.background());
	}

	private boolean append(String hub, List<NewMessage> entries, long deadline) {
		for (int from = 0; from < entries.size(); from += BATCH) {
			if (this.context.now() - deadline >= 0) {
				// The stop has begun, so the ids may already belong to new processes
				return false;
			}
			this.messages.journals().store().append(hub, entries.subList(from, Math.min(entries.size(), from + BATCH)));
		}
		return true;
	}

}
