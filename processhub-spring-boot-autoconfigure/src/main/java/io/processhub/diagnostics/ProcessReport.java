/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.diagnostics;

import java.time.Instant;
import java.util.List;

import org.jspecify.annotations.Nullable;

import io.processhub.ProcessInfo;
import io.processhub.StoredProcessInfo;

/**
 * The status of one process id, and everything that the process is waiting for.
 *
 * @param id the process id
 * @param time when the report was created, by the clock of the hub
 * @param active the process, unless it is passivated or does not exist
 * @param stored the content of the store, or {@code null} if the store could not be read
 * @param nodes the load reports, of which a node may have several
 * @param warnings the reasons why parts of the report are missing
 */
public record ProcessReport(String id, Instant time, @Nullable ProcessInfo active, @Nullable Stored stored,
		List<HubReport.Node> nodes, List<String> warnings) {

	/**
	 * The data of a process id in the store.
	 *
	 * @param info the process, or {@code null} if it is not stored
	 * @param result the result, if the process has completed
	 * @param reminders the reminders, earliest first
	 * @param requests the oldest open requests
	 * @param openRequests the number of all open requests
	 * @param messages the first unhandled messages of each status
	 * @param moreMessages whether the process has further messages
	 */
	public record Stored(@Nullable StoredProcessInfo info, @Nullable Result result, List<ReminderSummary> reminders,
			List<RequestSummary> requests, int openRequests, List<MessageReport> messages, boolean moreMessages) {

		public static final Stored NOTHING = new Stored(null, null, List.of(), List.of(), 0, List.of(), false);

	}

	/**
	 * The result of a process.
	 *
	 * @param failed whether the process has completed exceptionally
	 * @param type the class name of the value or exception, unless the value is
	 * {@code null}
	 * @param content the value as JSON, or the message of the exception
	 */
	public record Result(boolean failed, @Nullable String type, String content) {

	}

	/**
	 * A reminder without its message.
	 *
	 * @param name the name of the reminder
	 * @param dueAt when the reminder fires, or {@code null} if no attempt is left
	 * @param periodMillis the interval of a periodic reminder, or 0
	 * @param cron the cron expression, if any
	 * @param error the exception of the last attempt, if that attempt has failed
	 */
	public record ReminderSummary(String name, @Nullable Instant dueAt, long periodMillis, @Nullable String cron,
			@Nullable String error) {

	}

}
