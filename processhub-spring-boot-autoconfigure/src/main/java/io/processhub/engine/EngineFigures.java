/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.processhub.StateProblems;
import io.processhub.diagnostics.Backlog;
import io.processhub.diagnostics.ProcessLoad;
import io.processhub.engine.view.Cluster;
import io.processhub.hook.HookKey;
import io.processhub.observation.HubFigures;
import io.processhub.supervisor.definition.TaskType;
import io.processhub.supervisor.definition.TypeNames;

/**
 * Reads the current values for the metrics from the components of a hub.
 */
record EngineFigures(HubParts hub) implements HubFigures {

	static final Duration MAX_BACKLOG_AGE = Duration.ofSeconds(30);

	@Override
	public int nodes() {
		return this.hub.nodes.cluster().view().nodes().size();
	}

	@Override
	public boolean hasQuorum() {
		return this.hub.nodes.cluster().quorum();
	}

	@Override
	public int waitingMessages() {
		return this.hub.supervisor.mailboxDepth();
	}

	@Override
	public Duration registryLag() {
		return this.hub.synchronizer.lag();
	}

	@Override
	public int heldAnswers() {
		return this.hub.supervisor.bufferedOutputCount();
	}

	@Override
	public int subscribers() {
		return this.hub.outlets.size();
	}

	@Override
	public StateProblems stateProblems() {
		return this.hub.diagnosis.problems();
	}

	@Override
	public Duration storeLag() {
		return this.hub.store.lag();
	}

	@Override
	public long memoryUsed() {
		return this.hub.ports.memory().used();
	}

	@Override
	public long memoryLimit() {
		return this.hub.ports.memory().limit();
	}

	@Override
	public long processMemoryUsed() {
		return this.hub.ports.memory().processes().used();
	}

	@Override
	public long processMemoryLimit() {
		return this.hub.ports.memory().processes().limit();
	}

	@Override
	public long evictedProcesses() {
		return this.hub.evictor.evicted();
	}

	@Override
	public long refusedProcesses() {
		return this.hub.admission.refused();
	}

	@Override
	public int pendingProcesses() {
		return this.hub.admission.waiting();
	}

	@Override
	public int suspectedNodes() {
		return this.hub.nodes.cluster().silent();
	}

	@Override
	public Map<String, Long> durableBacklog() {
		Cluster cluster = this.hub.nodes.cluster();
		DurableMessages durable = this.hub.durable;
		if (durable == null || !this.hub.reconciler.isRunning()
				|| cluster.view().nodes().indexOf(cluster.view().local()) != 0) {
			return Map.of();
		}
		durable.groups().count(MAX_BACKLOG_AGE);
		return Stream.of(Backlog.Status.values())
			.collect(Collectors.toMap(Backlog.Status::label, durable.groups().last()::count));
	}

	@Override
	public List<TaskFigures> tasks() {
		DurableMessages durable = this.hub.durable;
		return (durable == null) ? List.of()
				: this.hub.context.types()
					.values()
					.stream()
					.map(TaskType::of)
					.filter(Objects::nonNull)
					.filter((task) -> !task.isAlias())
					.<TaskFigures>map((task) -> new EngineTaskFigures(this.hub, durable, task))
					.toList();
	}

	@Override
	public long hookErrors() {
		return Arrays.stream(HookKey.values()).mapToLong(this.hub.hooks::errors).sum();
	}

	@Override
	public void count(Census census) {
		Cluster cluster = this.hub.nodes.cluster();
		String local = this.hub.context.node().id();
		this.hub.registry.forEachInstance((record) -> {
			if (record.replicaNumber() == 0) {
				census.process(this.hub.lookup.state(cluster, record));
			}
			if (record.node().equals(local)) {
				census.instance(TypeNames.currentOf(record.spec().type(), this.hub.context.types()),
						this.hub.replicas.role(record), record.state());
			}
		});
		for (ProcessLoad.Type type : this.hub.supervisor.inspect(false).types()) {
			census.load(type.name(), type.busyThreads(), type.deepestMailbox(), type.longestHandler());
		}
	}

}
