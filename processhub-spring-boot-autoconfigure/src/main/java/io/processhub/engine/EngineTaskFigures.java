/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine;

import java.time.Duration;
import java.util.stream.Stream;

import io.processhub.diagnostics.RunningAttempts;
import io.processhub.diagnostics.TaskBacklog;
import io.processhub.engine.view.Cluster;
import io.processhub.observation.HubFigures;
import io.processhub.supervisor.definition.TaskType;

/**
 * Reads the current values for the meters of one task.
 */
record EngineTaskFigures(HubParts hub, DurableMessages durable, TaskType task) implements HubFigures.TaskFigures {

	@Override
	public String name() {
		return this.task.names().current();
	}

	@Override
	public int running() {
		return attempts().mapToInt(RunningAttempts::count).sum();
	}

	@Override
	public int hung() {
		return attempts().mapToInt(RunningAttempts::hung).sum();
	}

	private Stream<RunningAttempts> attempts() {
		return this.durable.tasks().inspect(name(), 0).stream();
	}

	@Override
	public long waiting() {
		return backlogs().mapToLong(TaskBacklog::waiting).sum();
	}

	@Override
	public Duration longestWait() {
		return backlogs().map(TaskBacklog::longestWait).max(Duration::compareTo).orElse(Duration.ZERO);
	}

	private Stream<TaskBacklog> backlogs() {
		if (!this.hub.reconciler.isRunning() || !countsHere()) {
			return Stream.empty();
		}
		this.durable.groups().count(EngineFigures.MAX_BACKLOG_AGE);
		return this.durable.groups()
			.last()
			.tasks()
			.stream()
			.filter((each) -> this.task.names().all().contains(each.name()));
	}

	/**
	 * Return whether this is the oldest node that has the meters of the task.
	 */
	private boolean countsHere() {
		Cluster cluster = this.hub.nodes.cluster();
		return cluster.view()
			.nodes()
			.stream()
			.takeWhile((node) -> !cluster.isHere(node))
			.noneMatch((node) -> cluster.knows(node, this.task.typeName()));
	}

}
