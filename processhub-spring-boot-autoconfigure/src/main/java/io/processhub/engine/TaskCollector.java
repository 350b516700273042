/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

import io.processhub.MessageInfo;
import io.processhub.MessageStatus;
import io.processhub.diagnostics.Backlog;
import io.processhub.diagnostics.HubReport;
import io.processhub.diagnostics.TaskOverview;
import io.processhub.diagnostics.TaskOverview.Queued;
import io.processhub.diagnostics.TaskOverview.Stored;
import io.processhub.engine.messages.MessageOrigins;
import io.processhub.engine.messages.MessageTable;
import io.processhub.engine.support.TimeLimit;
import io.processhub.store.MessageStore;
import io.processhub.supervisor.definition.TaskType;

/**
 * Collects a {@link TaskOverview} from the nodes and the store. The cost does not depend
 * on the number of queues.
 */
record TaskCollector(HubParts hub) {

	private static final Duration TIMEOUT = Duration.ofMillis(750);

	private static final Duration MAX_COUNT_AGE = Duration.ofMinutes(1);

	/**
	 * The number of due tasks, and of delayed tasks, that are read for the selected task.
	 */
	private static final int MAX_QUEUED = 25;

	CompletionStage<TaskOverview> collect(String name) {
		DurableMessages durable = this.hub.durable;
		Map<String, String> names = (durable != null) ? durable.tasks().currentNames() : Map.of();
		String selected = names.getOrDefault(name, name);
		CompletionStage<Optional<Stored>> stored = (durable != null) ? read(durable.table(), names, selected)
				: CompletableFuture.completedStage(Optional.empty());
		return this.hub.collector.reportOfTasks(selected, TIMEOUT)
			.thenCombine(stored,
					(report, read) -> new TaskOverview(selected, withoutStaleCount(report), names, read.orElse(null)));
	}

	/**
	 * A report falls back on the previous count if counting is slow, and that count may
	 * be hours old.
	 */
	private HubReport withoutStaleCount(HubReport report) {
		return (this.hub.durable != null && this.hub.durable.groups().isLastOlderThan(MAX_COUNT_AGE))
				? new HubReport(report.quorum(), report.failedProcesses(), report.nodes(), Backlog.UNKNOWN) : report;
	}

	private CompletionStage<Optional<Stored>> read(MessageTable table, Map<String, String> names, String selected) {
		List<String> listed = selected.isEmpty() ? List.of() : Stream
			.concat(Stream.of(selected), names.keySet().stream().filter((name) -> selected.equals(names.get(name))))
			.distinct()
			.toList();
		CompletionStage<Optional<Stored>> read = table.queryForCaller((store, hub) -> {
			List<MessageInfo> messages = new ArrayList<>();
			for (MessageStatus status : List.of(MessageStatus.WAITING, MessageStatus.DELAYED)) {
				listed.forEach((name) -> messages.addAll(readFirst(store, hub, name, status)));
			}
			Map<Long, MessageOrigins.Origin> origins = MessageOrigins.read(table, hub, messages);
			List<Queued> queued = messages.stream().map((message) -> {
				MessageOrigins.Origin origin = origins.get(message.id());
				return new Queued(TaskType.keyOf(message.processId()), (origin != null) ? origin.requester() : null,
						message);
			}).toList();
			return Optional.of(new Stored(
					names.isEmpty() ? Set.of() : table.store().findPausedTasks(hub, names.keySet()), queued));
		});
		return TimeLimit.withTimeout(this.hub.context, read.exceptionally((failure) -> Optional.empty()), TIMEOUT,
				Optional::empty);
	}

	private static List<MessageInfo> readFirst(MessageStore store, String hub, String name, MessageStatus status) {
		String firstQueue = TaskType.PREFIX + name + ":";
		List<MessageInfo> messages = new ArrayList<>(store.listOf(hub, status, firstQueue, 0, MAX_QUEUED));
		if (messages.size() < MAX_QUEUED) {
			messages.addAll(store.listAfter(hub, status, firstQueue, MAX_QUEUED - messages.size()));
		}
		return messages.stream().filter((message) -> message.processId().startsWith(firstQueue)).toList();
	}

}
