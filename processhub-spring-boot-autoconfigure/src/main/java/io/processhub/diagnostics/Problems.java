/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.diagnostics;

import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.processhub.MessageStatus;
import io.processhub.diagnostics.Histogram.Failure;

/**
 * Analyzes a report to find the problems of a hub, and the process type, method or node
 * that each problem concerns.
 */
final class Problems {

	/**
	 * The threshold for the ratio of failures to handled messages in the last minute.
	 * Timeouts and rejections are always reported, and become critical at this ratio.
	 * Handler exceptions are not reported below it.
	 */
	private static final double FAILING = 0.05;

	private static final int MIN_ERRORS = 5;

	private static final Duration SLOW_HANDLER = Duration.ofSeconds(5);

	private static final Duration STORE_LAG = Duration.ofSeconds(2);

	private static final int DEEP_MAILBOX = 1000;

	private final Map<Subject, Problem> found = new LinkedHashMap<>();

	private final Map<Map.Entry<Subject, Symptom>, Extent> observed = new LinkedHashMap<>();

	private Problems() {
	}

	/**
	 * Return the problems, critical ones first. All findings about the same
	 * {@link Subject} are combined into one problem, except for the cluster warnings.
	 */
	static List<Problem> of(HubReport report, List<HubReport.Method> methods, List<TaskReport> tasks) {
		Problems problems = new Problems();
		problems.checkHub(report);
		methods.forEach((method) -> problems.checkMethod(method.history()));
		tasks.forEach(problems::checkTask);
		report.forEachTask(problems::checkAttempts);
		report.forEachReport(problems::checkProcesses);
		problems.observed.forEach(problems::describe);
		report.forEachReport(problems::checkNode);
		if (report.backlog() != null) {
			problems.checkBacklog(report.backlog());
		}
		return Stream.concat(clusterWarnings(report), problems.found.values().stream())
			.sorted(Comparator.comparing((each) -> !each.critical()))
			.toList();
	}

	/**
	 * Return one problem for each cluster warning. A warning that several nodes report
	 * concerns the whole hub.
	 */
	private static Stream<Problem> clusterWarnings(HubReport report) {
		Map<String, Subject> subjects = new LinkedHashMap<>();
		report.forEachReport((node, each) -> each.warnings()
			.forEach((text) -> subjects.merge(text.endsWith(".") ? text : text + ".", Subject.ofNode(node),
					(one, other) -> Subject.HUB)));
		return subjects.entrySet().stream().map((each) -> new Problem(each.getValue(), false, each.getKey()));
	}

	private void checkHub(HubReport report) {
		if (!report.quorum()) {
			add(Subject.HUB, true, "This side of the cluster has no quorum, and runs nothing.");
		}
		if (report.failedProcesses() > 0) {
			add(Subject.HUB, true, "%s failed permanently.",
					count(report.failedProcesses(), "process has", "processes have"));
		}
		for (HubReport.Node node : report.nodes()) {
			if (node.status() == HubReport.Status.SUSPECTED) {
				add(Subject.ofNode(node.name()), true, "The node is suspected to be down: its heartbeats are overdue.");
			}
			else if (node.status() == HubReport.Status.UNRESPONSIVE) {
				add(Subject.ofNode(node.name()), true, "The node does not respond, so its figures are missing.");
			}
		}
	}

	private void checkMethod(MethodHistory history) {
		Subject subject = new Subject(history.type(), history.method(), null);
		Histogram minute = history.lastMinute();
		long timeouts = minute.count(Failure.TIMEOUT);
		long rejections = minute.count(Failure.REJECTION);
		long errors = minute.count(Failure.ERROR);
		double many = FAILING * minute.handled();
		if (timeouts > 0) {
			add(subject, timeouts >= many, "%s timed out in the last minute.", count(timeouts, "call", "calls"));
		}
		if (rejections > 0 && history.method().equals(MessageStatistics.DROPPED)) {
			add(subject, true, "%s dropped for overload in the last minute.",
					count(rejections, "message was", "messages were"));
		}
		else if (rejections > 0) {
			add(subject, rejections >= many, "%s refused for overload in the last minute.",
					count(rejections, "call was", "calls were"));
		}
		if (errors >= Math.max(MIN_ERRORS, many)) {
			add(subject, 2 * errors >= minute.handled(), "%,d of %,d handlers threw an exception in the last minute.",
					errors, minute.handled());
		}
	}

	private void checkTask(TaskReport report) {
		TaskBacklog task = report.backlog();
		TaskBacklog.Progress progress = task.progress();
		if (progress == null || !report.stalled()) {
			return;
		}
		Subject subject = new Subject(task.type(), task.name(), null);
		long seconds = progress.threshold().toSeconds();
		if (report.halted()) {
			add(subject, false, "%,d%s tasks are due, but no attempt has ended for at least %,d s.", task.waiting(),
					task.capped().contains(MessageStatus.WAITING) ? "+" : "", seconds);
		}
		else {
			List<String> queues = progress.stalledQueues();
			String key = queues.get(0).substring(task.type().length() + 1);
			add(subject, false, "The queue%s %s not advanced for at least %,d s.",
					key.isEmpty() ? "" : " of the key '" + key + "'",
					(queues.size() == 1) ? "has" : "and " + count(queues.size() - 1, "other", "others") + " have",
					seconds);
		}
	}

	private void checkAttempts(String node, RunningAttempts attempts) {
		if (attempts.hung() > 0 && !attempts.oldest().isEmpty()) {
			observe(new Subject(attempts.type(), attempts.task(), null), Symptom.HUNG_ATTEMPTS, node, attempts.hung(),
					attempts.oldest().get(0).duration().toSeconds());
		}
	}

	private void checkProcesses(String node, NodeReport report) {
		for (ProcessLoad.Handler handler : report.processes().handlers()) {
			Subject subject = new Subject(handler.type(), handler.method(), null);
			// Report a handler that has run for SLOW_HANDLER. If its method already has a
			// problem, such as timeouts, report it after one second, because it may be
			// the cause
			if (handler.duration().compareTo(SLOW_HANDLER) >= 0
					|| (this.found.containsKey(subject) && handler.duration().toSeconds() >= 1)) {
				observe(subject, Symptom.SLOW_HANDLERS, node, handler.count(), handler.duration().toSeconds());
			}
		}
		for (ProcessLoad.Type type : report.processes().types()) {
			Subject subject = new Subject(type.name(), null, null);
			if (report.workerThreads() > 0 && type.busyThreads() >= report.workerThreads()
					&& type.longestHandler().toSeconds() >= 1) {
				observe(subject, Symptom.ALL_THREADS, node, 0, 0);
			}
			if (type.waitingForPermit() > 0 && type.longestHandler().toSeconds() >= 1) {
				observe(subject, Symptom.NO_PERMIT, node, type.waitingForPermit(), type.maxConcurrency());
			}
			if (type.deepestMailbox() >= DEEP_MAILBOX) {
				observe(subject, Symptom.DEEP_MAILBOX, node, 0, type.deepestMailbox());
			}
		}
	}

	private void observe(Subject subject, Symptom symptom, String node, long count, long size) {
		Extent extent = this.observed.computeIfAbsent(Map.entry(subject, symptom), (key) -> new Extent());
		extent.nodes.add(node);
		extent.total += count;
		extent.largest = Math.max(extent.largest, size);
	}

	/**
	 * Add one sentence that describes a symptom for all nodes that show it.
	 */
	private void describe(Map.Entry<Subject, Symptom> key, Extent extent) {
		String where = (extent.nodes.size() > 2) ? extent.nodes.size() + " nodes" : String.join(" and ", extent.nodes);
		String what = switch (key.getValue()) {
			case SLOW_HANDLERS -> count(extent.total, "handler has", "handlers have") + " been running for up to %,d s";
			case HUNG_ATTEMPTS ->
				count(extent.total, "hung attempt has", "hung attempts have") + " been running for up to %,d s";
			case ALL_THREADS -> "this type occupies all worker threads";
			case NO_PERMIT ->
				count(extent.total, "process waits", "processes wait") + " because of maxConcurrency = %d";
			case DEEP_MAILBOX -> "up to %,d messages wait in one mailbox";
		};
		add(key.getKey(), false, "On %s, " + what + ".", where, extent.largest);
	}

	private void checkNode(String node, NodeReport report) {
		Subject subject = Subject.ofNode(node);
		if (report.storeLag().compareTo(STORE_LAG) >= 0) {
			add(subject, true, "The database has not responded for %,d s.", report.storeLag().toSeconds());
		}
		long percent = 100 * report.memoryUsed() / Math.max(1, report.memoryLimit());
		if (percent >= 40) {
			add(subject, percent >= 90, "Waiting messages take %d %% of the memory limit.", percent);
		}
		if (report.stateProblems() > 0) {
			add(subject, true, "The state of %s cannot be handed over, and may be lost when the node stops.",
					count(report.stateProblems(), "process", "processes"));
		}
	}

	private void checkBacklog(Backlog backlog) {
		long dead = backlog.count(Backlog.Status.DEAD);
		long stuck = backlog.count(Backlog.Status.STUCK);
		long retrying = backlog.count(Backlog.Status.RETRYING);
		if (backlog.failure() != null) {
			add(Subject.HUB, false, "The durable messages cannot be counted: %s", backlog.failure());
		}
		if (dead > 0) {
			add(Subject.HUB, true, "%s failed in all attempts.",
					count(dead, "durable message has", "durable messages have"));
		}
		if (stuck > 0) {
			add(Subject.HUB, false, "%s for a process that does not run.",
					count(stuck, "durable message waits", "durable messages wait"));
		}
		if (retrying > 0) {
			add(Subject.HUB, false, "%s failed, and will be retried.",
					count(retrying, "durable message has", "durable messages have"));
		}
	}

	private static String count(long number, String singular, String plural) {
		return String.format(Locale.ROOT, "%,d %s", number, (number == 1) ? singular : plural);
	}

	private void add(Subject subject, boolean critical, String format, Object... arguments) {
		this.found.merge(subject, new Problem(subject, critical, String.format(Locale.ROOT, format, arguments)), (one,
				other) -> new Problem(subject, one.critical() || other.critical(), one.text() + " " + other.text()));
	}

	/**
	 * A kind of problem that several nodes may report for the same type or method.
	 */
	private enum Symptom {

		SLOW_HANDLERS, HUNG_ATTEMPTS, ALL_THREADS, NO_PERMIT, DEEP_MAILBOX

	}

	/**
	 * How widespread a symptom is: the nodes that show it, the total number of affected
	 * handlers or processes, and the largest value on any node, such as a mailbox depth.
	 */
	private static final class Extent {

		private final Set<String> nodes = new TreeSet<>();

		private long total;

		private long largest;

	}

	/**
	 * The part of the hub that a problem concerns: a process type, one of its methods, a
	 * node or the whole hub.
	 *
	 * @param type the process type, if any
	 * @param method the method, if any
	 * @param node the name of the node, if any
	 */
	record Subject(@Nullable String type, @Nullable String method, @Nullable String node) {

		static final Subject HUB = new Subject(null, null, null);

		static Subject ofNode(String node) {
			return new Subject(null, null, node);
		}

	}

	/**
	 * All findings about one subject.
	 *
	 * @param subject the part of the hub that the findings concern
	 * @param critical whether callers or data are already affected, rather than only at
	 * risk
	 * @param text the description, in one or more sentences
	 */
	record Problem(Subject subject, boolean critical, String text) {

	}

}
