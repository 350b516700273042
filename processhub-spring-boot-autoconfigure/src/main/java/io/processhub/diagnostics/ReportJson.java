/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.diagnostics;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Function;

import org.jspecify.annotations.Nullable;

import io.processhub.MessageInfo;
import io.processhub.diagnostics.Histogram.Failure;

/**
 * Converts a report to the nested maps and lists that the Actuator endpoint and the
 * dashboard render as JSON. The JSON property names are part of the public API.
 */
public final class ReportJson {

	private static final int MAX_GROUPS = 50;

	private ReportJson() {
	}

	public static Map<String, Object> of(HubReport report) {
		List<HubReport.Method> methods = report.methods();
		List<TaskReport> tasks = TaskReport.allOf(report, methods);
		List<Map<String, Object>> handlers = new ArrayList<>();
		List<Map<String, Object>> mailboxes = new ArrayList<>();
		report.forEachReport((node, each) -> {
			each.processes().handlers().forEach((handler) -> handlers.add(handler(node, handler)));
			each.processes().mailboxes().forEach((mailbox) -> mailboxes.add(mailbox(node, mailbox)));
		});
		return object("problems", Problems.of(report, methods, tasks).stream().map(ReportJson::problem).toList(),
				"intervalSeconds", Intervals.SECONDS, "methods", methods.stream().map(ReportJson::method).toList(),
				"handlers", largest(handlers, "millis", ProcessLoad.LISTED), "mailboxes",
				largest(mailboxes, "depth", ProcessLoad.LISTED), "nodes",
				report.nodes().stream().map(ReportJson::node).toList(), "messages",
				(report.backlog() != null) ? backlog(report.backlog()) : null, "tasks",
				tasks.stream()
					.map((task) -> task.backlog().name())
					.map((name) -> new TaskJson(report, tasks, name::equals).toJson(name, 1))
					.toList());
	}

	public static Map<String, Object> ofRequests(ProcessReport.Stored stored) {
		return object("openRequests", stored.openRequests(), "requests",
				stored.requests().stream().map((request) -> ProcessJson.request(request, List.of())).toList());
	}

	static List<Map<String, Object>> largest(List<Map<String, Object>> objects, String name, int limit) {
		return objects.stream()
			.sorted(Comparator.comparingLong((object) -> -((Number) object.getOrDefault(name, 0)).longValue()))
			.limit(limit)
			.toList();
	}

	private static Map<String, Object> problem(Problems.Problem problem) {
		Problems.Subject subject = problem.subject();
		return object("severity", problem.critical() ? "critical" : "warning", "type", subject.type(), "method",
				subject.method(), "node", subject.node(), "text", problem.text());
	}

	private static Map<String, Object> method(HubReport.Method method) {
		MethodHistory history = method.history();
		Map<String, Object> json = object("type", history.type(), "method", history.method(), "callsPerSecond",
				Math.round(100 * method.rate()) / 100.0);
		Map<String, Object> series = new LinkedHashMap<>();
		Histogram minute = history.lastMinute();
		BiConsumer<String, Function<Histogram, Number>> figure = (name, reading) -> {
			json.put(name, reading.apply(minute));
			series.put(name, history.intervals().stream().map(reading).toList());
		};
		figure.accept("handled", Histogram::handled);
		figure.accept("p50Millis", (histogram) -> millis(histogram.percentile(0.5)));
		figure.accept("p99Millis", (histogram) -> millis(histogram.percentile(0.99)));
		figure.accept("errors", (histogram) -> histogram.count(Failure.ERROR));
		figure.accept("timeouts", (histogram) -> histogram.count(Failure.TIMEOUT));
		figure.accept("rejections", (histogram) -> histogram.count(Failure.REJECTION));
		json.put("history", series);
		return json;
	}

	private static double millis(Duration duration) {
		return (duration.toNanos() / 1000) / 1000.0;
	}

	static Map<String, Object> handler(String node, ProcessLoad.Handler handler) {
		return object("type", handler.type(), "method", handler.method(), "process", handler.process(), "node", node,
				"millis", handler.duration().toMillis(), "count", handler.count(), "thread", handler.thread(), "stack",
				handler.stack());
	}

	private static Map<String, Object> mailbox(String node, ProcessLoad.Mailbox mailbox) {
		return object("process", mailbox.process(), "type", mailbox.type(), "node", node, "depth", mailbox.depth(),
				"bytes", mailbox.bytes());
	}

	private static Map<String, Object> node(HubReport.Node node) {
		Map<String, Object> json = object("name", node.name(), "status", node.status().name().toLowerCase(Locale.ROOT));
		NodeReport report = node.report();
		if (report != null) {
			json.putAll(object("busyThreads", report.processes().busyThreads(), "workerThreads",
					(report.workerThreads() > 0) ? report.workerThreads() : null, "waitingMessages",
					report.processes().waitingMessages(), "memoryUsed", report.memoryUsed(), "memoryLimit",
					report.memoryLimit(), "processMemoryUsed", report.processMemoryUsed(), "processMemoryLimit",
					(report.processMemoryLimit() > 0) ? report.processMemoryLimit() : null, "storeLagMillis",
					report.storeLag().toMillis(), "types",
					report.processes().types().stream().map(ReportJson::type).toList()));
		}
		return json;
	}

	private static Map<String, Object> type(ProcessLoad.Type type) {
		return object("type", type.name(), "busyThreads", type.busyThreads(), "waitingMessages", type.waitingMessages(),
				"maxConcurrency", (type.maxConcurrency() > 0) ? type.maxConcurrency() : null, "waitingForPermit",
				type.waitingForPermit());
	}

	private static Map<String, Object> backlog(Backlog backlog) {
		Map<String, Object> json = new LinkedHashMap<>();
		for (Backlog.Status status : Backlog.Status.values()) {
			json.put(status.label(), backlog.count(status));
		}
		json.put("complete", backlog.complete());
		json.put("groups", backlog.groups().stream().limit(MAX_GROUPS).map(ReportJson::group).toList());
		return json;
	}

	private static Map<String, Object> group(Backlog.Group group) {
		Backlog.Key key = group.key();
		MessageInfo oldest = group.oldest();
		return object("status", key.status().label(), "message", key.message(), "exception", key.exception(), "count",
				group.count(), "oldest",
				object("process", oldest.processId(), "sentAt", oldest.sentAt().toString(), "error", oldest.error()));
	}

	/**
	 * Create a JSON object from alternating names and values, omitting the entries whose
	 * value is {@code null}.
	 */
	static Map<String, Object> object(@Nullable Object... members) {
		Map<String, Object> json = new LinkedHashMap<>();
		for (int i = 0; i < members.length; i += 2) {
			Object value = members[i + 1];
			if (value != null) {
				json.put(String.valueOf(members[i]), value);
			}
		}
		return json;
	}

}
