/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.diagnostics;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

import org.jspecify.annotations.Nullable;

import io.processhub.MessageInfo;

/**
 * The tasks of a whole hub, as the Actuator endpoint and the dashboard show them.
 *
 * @param selected the current name of the only task to show, or an empty string for all
 * tasks
 * @param report the replies of the nodes, and the last count of the backlog
 * @param currentNames the current name for each name of the tasks of this node
 * @param stored the data that has just been read, or {@code null} if the store has not
 * replied
 */
public record TaskOverview(String selected, HubReport report, Map<String, String> currentNames,
		@Nullable Stored stored) {

	/**
	 * Return how many running attempts are listed for each task.
	 */
	public static int maxAttempts(String selected) {
		return selected.isEmpty() ? 5 : 50;
	}

	/**
	 * Convert this overview to nested maps and lists. The property names are part of the
	 * public API.
	 */
	public Map<String, Object> toJson() {
		List<TaskReport> reports = TaskReport.allOf(this.report, this.report.methods());
		Set<String> names = new TreeSet<>(this.currentNames.values());
		reports.forEach((task) -> names.add(currentName(task.backlog().name())));
		this.report.forEachTask((node, task) -> names.add(currentName(task.task())));
		return ReportJson.object("tasks",
				names.stream()
					.filter((name) -> this.selected.isEmpty() || this.selected.equals(name))
					.map((name) -> task(name, reports))
					.toList(),
				"warnings", warnings());
	}

	private String currentName(String name) {
		return this.currentNames.getOrDefault(name, name);
	}

	private Map<String, Object> task(String name, List<TaskReport> reports) {
		Predicate<String> names = (each) -> currentName(each).equals(name);
		Map<String, Object> json = new TaskJson(this.report, reports, names).toJson(name, maxAttempts(this.selected));
		if (this.stored != null && this.currentNames.containsKey(name)) {
			// The last count may be older than a pause
			boolean paused = this.stored.paused().stream().anyMatch(names);
			json.put("paused", paused);
			if (paused) {
				json.replace("stalled", false);
			}
		}
		if (this.stored != null && !this.selected.isEmpty()) {
			Set<Long> running = new HashSet<>();
			this.report.forEachTask((node, task) -> task.oldest()
				.stream()
				.filter((attempt) -> attempt.status() != RunningAttempts.Status.ABANDONED)
				.forEach((attempt) -> running.add(attempt.message())));
			json.put("queued",
					this.stored.queued()
						.stream()
						.filter((task) -> !running.contains(task.message().id()))
						.map(Queued::toJson)
						.toList());
		}
		return json;
	}

	private List<String> warnings() {
		List<String> warnings = new ArrayList<>();
		for (HubReport.Node node : this.report.nodes()) {
			if (node.report() == null) {
				warnings.add("The running attempts of %s are missing, because the node has not responded in time."
					.formatted(node.name()));
			}
		}
		Backlog backlog = this.report.backlog();
		if (backlog != null && backlog.failure() != null) {
			warnings.add("The tasks cannot be counted: " + backlog.failure());
		}
		else if (backlog != null && this.stored == null) {
			warnings.add("The database has not responded in time, so the backlog may be missing or outdated.");
		}
		else if (Backlog.UNKNOWN.equals(backlog)) {
			warnings.add("The tasks are still being counted.");
		}
		return warnings;
	}

	/**
	 * The data that is read from the store for each overview.
	 *
	 * @param paused the stored names of the paused tasks of this node
	 * @param queued the first due and the first delayed messages of the selected task
	 */
	public record Stored(Set<String> paused, List<Queued> queued) {
	}

	/**
	 * A task that is due or delayed.
	 *
	 * @param key the key of its queue
	 * @param requester the id of the process that waits for the reply, if any
	 * @param message its durable message
	 */
	public record Queued(String key, @Nullable String requester, MessageInfo message) {

		private Map<String, Object> toJson() {
			Backlog.Key group = Backlog.Key.of(this.message);
			return ReportJson.object("id", String.valueOf(this.message.id()), "key", this.key, "requester",
					this.requester, "status", (group != null) ? group.status().label() : "delayed", "sentAt",
					this.message.sentAt().toString(), "dueAt", Objects.toString(this.message.dueAt(), null), "attempts",
					this.message.attempts(), "error", this.message.error());
		}

	}

}
