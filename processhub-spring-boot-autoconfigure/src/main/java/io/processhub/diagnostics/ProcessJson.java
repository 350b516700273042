/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.diagnostics;

import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.processhub.JournalEntry;
import io.processhub.MessageInfo;
import io.processhub.ProcessInfo;
import io.processhub.ProcessState;
import io.processhub.StoredPage;
import io.processhub.StoredProcessInfo;
import io.processhub.store.StoredRequest;

/**
 * Converts the report and the journal of a process to the JSON of the Actuator endpoint
 * and the dashboard. The property names are part of the public API.
 */
public final class ProcessJson {

	private ProcessJson() {
	}

	/**
	 * Convert a report.
	 * @param showContents whether the content of the result may be shown
	 */
	public static Map<String, Object> of(ProcessReport report, boolean showContents) {
		ProcessReport.Stored stored = Objects.requireNonNullElse(report.stored(), ProcessReport.Stored.NOTHING);
		Map<String, Object> json = ReportJson.object("id", report.id(), "time", text(report.time()), "status",
				status(report), "stored", (report.stored() != null) ? stored.info() != null : null);
		StoredProcessInfo row = stored.info();
		if (row != null) {
			json.putAll(ReportJson.object("type", row.type(), "tag", row.tag(), "node", row.node(), "changedAt",
					text(row.changedAt())));
		}
		ProcessInfo active = report.active();
		if (active != null) {
			json.putAll(ReportJson.object("type", active.type(), "tag", active.tag(), "node",
					isOnUnknownNode(active) ? null : active.node().name()));
		}
		report.nodes().forEach((node) -> addLoad(json, report.id(), node));
		ProcessReport.Result result = stored.result();
		if (result != null) {
			json.put("result", ReportJson.object("failed", result.failed(), "type", result.type(), "content",
					showContents ? result.content() : null));
		}
		json.put("reminders", stored.reminders().stream().map(ProcessJson::reminder).toList());
		json.put("requests", stored.requests().stream().map((request) -> request(request, report.nodes())).toList());
		json.put("openRequests", stored.openRequests());
		json.put("messages", stored.messages().stream().map(ProcessJson::message).toList());
		json.put("moreMessages", stored.moreMessages());
		json.put("warnings", report.warnings());
		return json;
	}

	private static String status(ProcessReport report) {
		ProcessInfo active = report.active();
		if (active != null) {
			ProcessState state = active.instance().state();
			return (state != ProcessState.RUNNING) ? label(state) : isOnUnknownNode(active) ? "unreachable" : "active";
		}
		if (report.stored() == null) {
			return "unknown";
		}
		StoredProcessInfo row = report.stored().info();
		return (row == null) ? "absent" : row.asleep() ? "passivated" : "unassigned";
	}

	private static boolean isOnUnknownNode(ProcessInfo process) {
		// A node that is missing from the local view has its id in place of a name
		return process.node().name().equals(process.node().id());
	}

	private static void addLoad(Map<String, Object> json, String id, HubReport.Node node) {
		if (node.report() != null) {
			ProcessLoad load = node.report().processes();
			load.handlers()
				.stream()
				.filter((handler) -> handler.process().equals(id))
				.forEach((handler) -> json.put("handler", ReportJson.handler(node.name(), handler)));
			load.mailboxes()
				.stream()
				.filter((mailbox) -> mailbox.process().equals(id))
				.forEach((mailbox) -> json.put("mailboxDepth", mailbox.depth()));
		}
	}

	private static Map<String, Object> reminder(ProcessReport.ReminderSummary reminder) {
		return ReportJson.object("name", reminder.name(), "dueAt", text(reminder.dueAt()), "periodMillis",
				(reminder.periodMillis() > 0) ? reminder.periodMillis() : null, "cron", reminder.cron(), "error",
				reminder.error());
	}

	static Map<String, Object> request(RequestSummary summary, List<HubReport.Node> nodes) {
		StoredRequest request = summary.request();
		return ReportJson.object("id", request.id(), "name", request.type(), "requestName", request.name(), "recipient",
				request.recipient(), "status", request.status().name().toLowerCase(Locale.ROOT).replace('_', '-'),
				"sentAt", text(request.sentAt()), "ageMillis", summary.age().toMillis(), "deadline",
				text(request.deadline()), "timeoutReported", request.failureReported(), "message",
				(summary.message() != null) ? withAttempt(summary.message(), nodes) : null);
	}

	private static Map<String, Object> withAttempt(MessageReport message, List<HubReport.Node> nodes) {
		Map<String, Object> json = message(message);
		MessageInfo info = message.info();
		for (HubReport.Node node : nodes) {
			// The number excludes an attempt that has timed out but is still running
			Stream.ofNullable(node.report())
				.flatMap((report) -> report.tasks().stream())
				.flatMap((task) -> task.oldest().stream())
				.filter((attempt) -> attempt.message() == info.id() && attempt.number() > info.attempts())
				.forEach((attempt) -> json
					.putAll(Map.of("status", "running", "runningMillis", attempt.duration().toMillis(), "reason",
							"Attempt %d has been running on %s".formatted(attempt.number(), node.name()))));
		}
		return json;
	}

	private static Map<String, Object> message(MessageReport message) {
		MessageInfo info = message.info();
		// The id is a string, because it may exceed the precision of a JavaScript number
		return ReportJson.object("id", String.valueOf(info.id()), "name", info.name(), "status",
				label(message.status()), "reason", message.reason(), "sentAt", text(info.sentAt()), "dueAt",
				text(info.dueAt()), "attempts", info.attempts(), "error", info.error(), "requester",
				message.requester(), "requestId", message.requestId());
	}

	/**
	 * Convert a page of a journal.
	 * @param showContents whether contents and the messages of exceptions may be shown
	 */
	public static Map<String, Object> ofJournal(StoredPage<JournalEntry> page, boolean showContents) {
		return ReportJson.object("entries", page.items().stream().map((entry) -> entry(entry, showContents)).toList(),
				"next", page.next());
	}

	private static Map<String, Object> entry(JournalEntry entry, boolean showContents) {
		Map<String, Object> json = ReportJson.object("sequence", String.valueOf(entry.sequence()), "time",
				text(entry.time()), "durationMillis", entry.duration().toMillis(), "kind", label(entry.kind()), "name",
				entry.name(), "outcome", label(entry.outcome()), "node", entry.node(), "attempt",
				(entry.attempt() > 0) ? entry.attempt() : null, "sender", entry.sender(), "recipient",
				entry.recipient(), "requestId", entry.requestId(), "requestName", entry.requestName(), "traceId",
				entry.traceId(), "errorType", entry.errorType());
		if (showContents) {
			json.putAll(ReportJson.object("errorMessage", entry.errorMessage(), "content", entry.content()));
		}
		return json;
	}

	private static String label(Enum<?> constant) {
		return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
	}

	private static @Nullable String text(@Nullable Instant time) {
		return (time != null) ? time.toString() : null;
	}

}
