/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.placement;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

import org.jspecify.annotations.Nullable;

import io.processhub.HubNode;
import io.processhub.ProcessInfo;
import io.processhub.ProcessInstance;
import io.processhub.ProcessSpec;
import io.processhub.ProcessState;
import io.processhub.RestartPolicy;
import io.processhub.directory.ProcessRecord;
import io.processhub.directory.StoredSpec;
import io.processhub.engine.view.Cluster;
import io.processhub.state.JsonStateSerializer;
import io.processhub.supervisor.definition.ProcessType;
import io.processhub.supervisor.definition.TypeNames;

/**
 * A {@link ProcessInfo} that is backed by a record from this node's registry.
 *
 * @param lookup provides the information that the record does not contain
 * @param record the record of the first instance
 */
record RegisteredProcess(ProcessLookup lookup, ProcessRecord record) implements ProcessInfo {

	@Override
	public String id() {
		return this.record.id();
	}

	@Override
	public String type() {
		return TypeNames.currentOf(this.record.spec().type(), this.lookup.types());
	}

	@Override
	public @Nullable String tag() {
		return this.record.spec().tag();
	}

	@Override
	public Map<String, String> metadata() {
		return Map.copyOf(this.record.spec().metadata());
	}

	@Override
	public RestartPolicy restart() {
		return this.record.spec().restart();
	}

	@Override
	public Duration shutdownTimeout() {
		return Duration.ofMillis(this.record.spec().shutdownTimeout());
	}

	@Override
	public ProcessSpec spec() {
		StoredSpec spec = this.record.spec();
		ProcessType type = this.lookup.types().get(spec.type());
		Object argument = (spec.argument() != null)
				? JsonStateSerializer.readArgument((type != null) ? type.states().json() : null, spec.argument(),
						(bytes) -> this.lookup.payloads().decode(spec.id(), "argument", bytes))
				: null;
		ProcessSpec complete = new ProcessSpec(spec.id(), type(), argument, restart(), shutdownTimeout(), spec.tag(),
				spec.metadata(), Set.copyOf(spec.labels()));
		return (type != null) ? asGiven(complete, type) : complete;
	}

	/**
	 * Return the spec without the values that equal the defaults of the process type and
	 * the hub.
	 */
	private ProcessSpec asGiven(ProcessSpec spec, ProcessType type) {
		return spec.withRestart((spec.restart() != type.restart()) ? spec.restart() : null)
			.withShutdownTimeout(
					shutdownTimeout().equals(this.lookup.shutdownTimeout(type)) ? null : spec.shutdownTimeout())
			.withTag(Objects.equals(spec.tag(), type.tag()) ? null : spec.tag());
	}

	@Override
	public List<ProcessInstance> instances() {
		List<ProcessRecord> replicas = this.lookup.registry().replicas(id());
		if (replicas.isEmpty()) {
			return List.of(instance());
		}
		List<ProcessInstance> instances = new ArrayList<>(replicas.size() + 1);
		instances.add(instance());
		replicas.forEach((replica) -> instances.add(instance(replica)));
		return List.copyOf(instances);
	}

	@Override
	public ProcessInstance instance() {
		return instance(this.record);
	}

	private ProcessInstance instance(ProcessRecord replica) {
		HubNode node = this.lookup.nodes().node(replica.node());
		Cluster cluster = this.lookup.nodes().cluster();
		boolean waiting = replica.state() == ProcessState.RUNNING && cluster.isWaiting(replica);
		return new ProcessInstance(
				waiting ? new HubNode(node.id(), cluster.describeRequiredNode(replica.spec())) : node,
				this.lookup.replicas().role(replica), replica.epoch(), this.lookup.state(cluster, replica),
				replica.restarts());
	}

	@Override
	public boolean equals(@Nullable Object other) {
		return other instanceof RegisteredProcess that && this.record.equals(that.record);
	}

	@Override
	public int hashCode() {
		return this.record.hashCode();
	}

	@Override
	public String toString() {
		return "process '%s' of type '%s' on %s".formatted(id(), type(), node());
	}

}
