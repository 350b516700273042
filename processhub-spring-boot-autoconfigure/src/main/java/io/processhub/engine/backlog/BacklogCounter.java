/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.backlog;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

import org.jspecify.annotations.Nullable;

import io.processhub.MessageInfo;
import io.processhub.MessageStatus;
import io.processhub.diagnostics.Backlog;
import io.processhub.diagnostics.TaskBacklog;
import io.processhub.store.MessageStore;
import io.processhub.supervisor.definition.ProcessType;
import io.processhub.supervisor.definition.TaskType;
import io.processhub.time.HubScheduler;

/**
 * Counts the unhandled messages of a hub during a single scan. The count is capped
 * separately for each task and status, and all other messages share one cap per status,
 * so that a large backlog does not hide the others. Not thread-safe.
 */
final class BacklogCounter {

	static final int LIMIT = 20_000;

	private final Map<Backlog.Key, Backlog.Group> groups = new HashMap<>();

	private final Map<String, TaskCounter> tasks = new TreeMap<>();

	/**
	 * The other names of renamed tasks, which are reported only if they have messages.
	 */
	private final Map<String, TaskCounter> aliases = new HashMap<>();

	private final Map<Range, Integer> visited = new HashMap<>();

	private final Predicate<String> stuck;

	private Set<String> paused = Set.of();

	private boolean complete = true;

	/**
	 * Create a counter.
	 * @param stuck tests whether the messages for a process id are undeliverable
	 */
	BacklogCounter(Collection<ProcessType> types, Predicate<String> stuck) {
		this.stuck = stuck;
		for (ProcessType type : types) {
			TaskType task = TaskType.of(type);
			if (task != null) {
				(task.isAlias() ? this.aliases : this.tasks).put(task.name(), new TaskCounter(task.name(), type));
			}
		}
	}

	/**
	 * Count a message, unless its limit has been reached.
	 * @return the position at which the scan continues, or {@code null} to end the scan
	 */
	MessageGroups.@Nullable ScanPosition add(MessageInfo message) {
		String name = TaskType.nameOf(message.processId());
		TaskCounter task = (name != null)
				? this.tasks.computeIfAbsent(name, (key) -> this.aliases.getOrDefault(key, new TaskCounter(key, null)))
				: null;
		int number = this.visited.merge(new Range(message.status(), name), 1, Integer::sum);
		if (number > LIMIT) {
			this.complete = false;
			if (task != null) {
				task.markCapped(message.status());
			}
			// Skip only once, so that the scan also ends if a store orders ids
			// differently
			return (number == LIMIT + 1) ? skip(message.processId(), name) : null;
		}
		if (task != null) {
			task.add(message);
		}
		Backlog.Key key = keyOf(message);
		if (key != null) {
			this.groups.merge(key, new Backlog.Group(key, 1, message), Backlog.Group::plus);
		}
		return MessageGroups.ScanPosition.after(message);
	}

	private static MessageGroups.@Nullable ScanPosition skip(String processId, @Nullable String task) {
		if (task != null) {
			// A semicolon sorts directly after the colon that precedes the key of a queue
			return MessageGroups.ScanPosition.afterProcess(TaskType.PREFIX + task + ";");
		}
		return (processId.compareTo(TaskType.PREFIX) < 0) ? MessageGroups.ScanPosition.afterProcess(TaskType.PREFIX)
				: null;
	}

	private Backlog.@Nullable Key keyOf(MessageInfo message) {
		return (message.status() == MessageStatus.WAITING && this.stuck.test(message.processId()))
				? new Backlog.Key(Backlog.Status.STUCK, message.name(), "") : Backlog.Key.of(message);
	}

	/**
	 * Read which of the counted tasks are paused. Blocks.
	 */
	void readPauses(MessageStore store, String hub) {
		if (!this.tasks.isEmpty()) {
			this.paused = store.findPausedTasks(hub, this.tasks.keySet());
		}
	}

	/**
	 * Return the result.
	 * @param scanned whether all scans have reached the end of the table
	 * @param previous the last finished count, if there is one
	 */
	Backlog finish(boolean scanned, @Nullable BacklogCounter previous, HubScheduler clock) {
		List<TaskBacklog> backlogs = new ArrayList<>();
		this.tasks.forEach((name, task) -> backlogs
			.add(task.finish((previous != null) ? previous.tasks.get(name) : null, this.paused.contains(name), clock)));
		return new Backlog(this.groups.values()
			.stream()
			.sorted(Comparator.comparingLong((Backlog.Group group) -> -group.count())
				.thenComparingLong((group) -> group.oldest().id()))
			.toList(), backlogs, scanned && this.complete, null);
	}

	private record Range(MessageStatus status, @Nullable String task) {
	}

}
