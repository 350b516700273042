/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.diagnostics;

import java.time.Duration;
import java.util.List;

/**
 * The backlog of a task together with the statistics of its attempts.
 *
 * @param backlog the unfinished tasks
 * @param rate the attempts per second that ended in the last minute
 * @param halted whether there is an old backlog although no attempt has ended on any node
 * within the threshold. Unlike a stalled queue, this is evident from a single count
 */
record TaskReport(TaskBacklog backlog, double rate, boolean halted) {

	private static final Duration HISTORY = Duration.ofSeconds((Intervals.COUNT - 1) * Intervals.SECONDS);

	static List<TaskReport> allOf(HubReport report, List<HubReport.Method> methods) {
		if (report.backlog() == null) {
			return List.of();
		}
		// The attempts on a node that has not replied, or has just been replaced, are
		// unknown
		boolean known = report.nodes()
			.stream()
			.map(HubReport.Node::report)
			.allMatch((node) -> node != null && node.window().toMinutes() >= 1);
		return report.backlog().tasks().stream().map((task) -> {
			List<HubReport.Method> own = methods.stream()
				.filter((method) -> method.history().type().equals(task.type()))
				.toList();
			return new TaskReport(task, own.stream().mapToDouble(HubReport.Method::rate).sum(),
					known && isHalted(task, own));
		}).toList();
	}

	private static boolean isHalted(TaskBacklog task, List<HubReport.Method> methods) {
		TaskBacklog.Progress progress = task.progress();
		if (progress == null || !progress.saturated() || task.oldestAge() == null) {
			return false;
		}
		Duration threshold = progress.threshold();
		return threshold.compareTo(HISTORY) <= 0 && task.oldestAge().compareTo(threshold) >= 0
				&& methods.stream().noneMatch((method) -> method.history().hasHandledWithin(threshold));
	}

	boolean stalled() {
		TaskBacklog.Progress progress = this.backlog.progress();
		return this.halted || (progress != null && !progress.stalledQueues().isEmpty());
	}

}
