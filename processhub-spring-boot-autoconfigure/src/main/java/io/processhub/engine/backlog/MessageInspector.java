/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.backlog;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import org.springframework.util.StringUtils;

import io.processhub.MessageInfo;
import io.processhub.MessageStatus;
import io.processhub.diagnostics.MessageReport;
import io.processhub.diagnostics.MessageReport.Status;
import io.processhub.diagnostics.ProcessReport;
import io.processhub.diagnostics.RequestSummary;
import io.processhub.engine.messages.MessageNotifier;
import io.processhub.engine.messages.MessageOrigins;
import io.processhub.engine.messages.MessageOrigins.Origin;
import io.processhub.engine.messages.MessageOrigins.Role;
import io.processhub.engine.messages.MessageTable;
import io.processhub.store.StoredRequest;
import io.processhub.supervisor.definition.TaskType;

/**
 * Determines why durable messages and open requests are waiting.
 */
public final class MessageInspector {

	private static final List<MessageStatus> STORED_STATUSES = List.of(MessageStatus.WAITING, MessageStatus.DELAYED,
			MessageStatus.FAILED);

	private static final int MAX_LISTED = 20;

	private static final int MAX_LISTED_REQUESTS = 1000;

	private final MessageTable table;

	private final MessageNotifier notifier;

	public MessageInspector(MessageTable table, MessageNotifier notifier) {
		this.table = table;
		this.notifier = notifier;
	}

	/**
	 * Add the unhandled messages of a process, and its open requests.
	 */
	public CompletionStage<ProcessReport.Stored> addMessages(String id, ProcessReport.Stored stored) {
		return this.table.queryForCaller((store, hub) -> {
			List<List<MessageInfo>> queues = STORED_STATUSES.stream()
				.map((status) -> store.listOf(hub, status, id, 0, MAX_LISTED + 1))
				.toList();
			List<StoredRequest> requests = store.listRequests(hub, id, MAX_LISTED_REQUESTS);
			return new ProcessReport.Stored(stored.info(), stored.result(), stored.reminders(),
					summarize(hub, requests),
					(requests.size() < MAX_LISTED_REQUESTS) ? requests.size() : store.countRequests(hub, id),
					explain(hub, queues.stream().flatMap((queue) -> queue.stream().limit(MAX_LISTED)).toList()),
					queues.stream().anyMatch((queue) -> queue.size() > MAX_LISTED));
		});
	}

	private List<RequestSummary> summarize(String hub, List<StoredRequest> requests) {
		if (requests.isEmpty()) {
			return List.of();
		}
		Map<String, List<MessageInfo>> found = this.table.store()
			.listRequestMessages(hub, requests.stream().map(StoredRequest::id).toList());
		List<MessageInfo> all = found.values().stream().flatMap(List::stream).toList();
		Map<Long, Origin> origins = MessageOrigins.read(this.table, hub, all);
		Set<String> paused = pausedTasks(hub, all);
		return requests.stream().map((request) -> {
			// The origin of a large message may not have been read
			Origin assumed = new Origin(request.requester(), request.id(), request.recipient(), Role.REQUEST);
			MessageReport message = found.getOrDefault(request.id(), List.of())
				.stream()
				.filter((row) -> origins.getOrDefault(row.id(), assumed).role() != Role.TIMEOUT)
				.findFirst()
				.map((row) -> explain(row, origins.getOrDefault(row.id(), assumed), paused))
				.orElse(null);
			Duration age = Duration.between(request.sentAt(), this.table.now());
			return new RequestSummary(request, age.isNegative() ? Duration.ZERO : age, message);
		}).toList();
	}

	private Set<String> pausedTasks(String hub, List<MessageInfo> messages) {
		Set<String> tasks = messages.stream()
			.flatMap((row) -> Stream.ofNullable(TaskType.nameOf(row.processId())))
			.collect(Collectors.toSet());
		return tasks.isEmpty() ? Set.of() : this.table.store().findPausedTasks(hub, tasks);
	}

	public CompletionStage<List<MessageReport>> explain(List<MessageInfo> messages) {
		return this.table.queryForCaller((store, hub) -> explain(hub, messages));
	}

	private List<MessageReport> explain(String hub, List<MessageInfo> messages) {
		Map<Long, Origin> origins = MessageOrigins.read(this.table, hub, messages);
		Set<String> paused = pausedTasks(hub, messages);
		return messages.stream().map((row) -> {
			Origin origin = origins.get(row.id());
			return (origin != null) ? explain(row, origin, paused) : causeOf(row, paused).toReport(row, null);
		}).toList();
	}

	private MessageReport explain(MessageInfo row, Origin origin, Set<String> paused) {
		Cause cause = causeOf(row, paused);
		if (origin.role() == Role.OUTCOME) {
			cause = new Cause(cause.status(),
					"The request has ended, but the requester has not handled its outcome. " + cause.reason());
		}
		else if (origin.role() == Role.WATCHDOG
				&& (cause.status() == Status.DELAYED || cause.status() == Status.WAITING)) {
			cause = new Cause(Status.WAITING,
					"Process '%s' has committed a checkpoint while handling the request".formatted(origin.recipient()));
		}
		return cause.toReport(row, origin);
	}

	private Cause causeOf(MessageInfo row, Set<String> paused) {
		String task = TaskType.nameOf(row.processId());
		String recipient = TaskType.describe(row.processId());
		if (row.status() == MessageStatus.FAILED) {
			return new Cause(Status.DEAD, "No attempt is left, so the message is kept as a dead letter");
		}
		if (task != null && paused.contains(task)) {
			return new Cause(Status.PAUSED, "Task '%s' is paused".formatted(task));
		}
		if (row.status() == MessageStatus.DELAYED) {
			return (row.attempts() > 0)
					? new Cause(Status.RETRYING, "Attempt %d has failed, and will be retried".formatted(row.attempts()))
					: new Cause(Status.DELAYED, "The message is not due yet");
		}
		return this.notifier.isStuck(row.processId())
				? new Cause(Status.STUCK,
						StringUtils.capitalize(recipient) + " " + this.notifier.whyStuck(row.processId()))
				: new Cause(Status.WAITING, "The message is queued for %s, or is being handled".formatted(recipient)
						+ ((row.starts() > 0) ? ". Starts without a result: " + row.starts() : ""));
	}

	private record Cause(Status status, String reason) {

		MessageReport toReport(MessageInfo row, @Nullable Origin origin) {
			return new MessageReport(row, (origin != null) ? origin.requester() : null,
					(origin != null) ? origin.requestId() : null, this.status, this.reason);
		}

	}

}
