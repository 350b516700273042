/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.diagnostics;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

/**
 * Sums up the figures of one task over its nodes and its former names, and converts them
 * to JSON. Not thread-safe.
 */
final class TaskJson {

	private final List<TaskReport> reports;

	private final List<Map<String, Object>> attempts = new ArrayList<>();

	private int running;

	private int hung;

	/**
	 * Collect the figures of a task.
	 * @param names tests whether a stored name belongs to the task
	 */
	TaskJson(HubReport hub, List<TaskReport> reports, Predicate<String> names) {
		this.reports = reports.stream().filter((report) -> names.test(report.backlog().name())).toList();
		hub.forEachTask((node, task) -> {
			if (names.test(task.task())) {
				this.running += task.count();
				this.hung += task.hung();
				task.oldest().forEach((attempt) -> this.attempts.add(attempt(node, attempt)));
			}
		});
	}

	/**
	 * Return the JSON object, which lacks the backlog if the tasks have not been counted.
	 */
	Map<String, Object> toJson(String name, int maxAttempts) {
		Map<String, Object> json = ReportJson.object("name", name);
		if (!this.reports.isEmpty()) {
			json.putAll(backlog());
		}
		json.putAll(ReportJson.object("running", this.running, "hung", this.hung, "attempts",
				ReportJson.largest(this.attempts, "millis", maxAttempts)));
		return json;
	}

	private Map<String, Object> backlog() {
		List<String> capped = backlogs().flatMap((task) -> task.capped().stream()).flatMap((status) -> switch (status) {
			case WAITING, STUCK -> Stream.of("waiting");
			case DELAYED -> Stream.of("delayed", "retrying");
			case FAILED -> Stream.of("dead");
		}).distinct().sorted().toList();
		double rate = this.reports.stream().mapToDouble(TaskReport::rate).sum();
		return ReportJson.object("type", this.reports.get(0).backlog().type(), "waiting", sum(TaskBacklog::waiting),
				"delayed", sum(TaskBacklog::delayed), "retrying", sum(TaskBacklog::retrying), "dead",
				sum(TaskBacklog::dead), "capped", capped, "oldestAgeMillis", maxMillis(TaskBacklog::oldestAge),
				"oldestRetryingAgeMillis", maxMillis(TaskBacklog::oldestRetryingAge), "attemptsPerSecond",
				Math.round(100 * rate) / 100.0, "stalled", this.reports.stream().anyMatch(TaskReport::stalled),
				"paused", backlogs().anyMatch(TaskBacklog::paused));
	}

	private Stream<TaskBacklog> backlogs() {
		return this.reports.stream().map(TaskReport::backlog);
	}

	private @Nullable Long maxMillis(Function<TaskBacklog, @Nullable Duration> age) {
		return backlogs().flatMap((task) -> Stream.ofNullable(age.apply(task)))
			.map(Duration::toMillis)
			.max(Long::compare)
			.orElse(null);
	}

	private long sum(ToLongFunction<TaskBacklog> count) {
		return backlogs().mapToLong(count).sum();
	}

	private static Map<String, Object> attempt(String node, RunningAttempts.Attempt attempt) {
		ThreadStack stack = attempt.stack();
		// The id is a string, because it may exceed the precision of a JavaScript number
		return ReportJson.object("id", String.valueOf(attempt.message()), "key", attempt.key(), "attempt",
				attempt.number(), "requester", attempt.requester(), "node", node, "millis",
				attempt.duration().toMillis(), "status", attempt.status().name().toLowerCase(Locale.ROOT), "thread",
				(stack != null) ? stack.thread() : null, "stack", (stack != null) ? stack.frames() : List.of());
	}

}
