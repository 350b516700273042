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

import org.jspecify.annotations.Nullable;

import io.processhub.HubNode;
import io.processhub.ProcessInfo;
import io.processhub.ProcessState;
import io.processhub.directory.ProcessRecord;
import io.processhub.engine.protocol.PayloadSerializer;
import io.processhub.engine.replication.UnreachableStates;
import io.processhub.engine.view.Cluster;
import io.processhub.engine.view.Nodes;
import io.processhub.registry.Registry;
import io.processhub.supervisor.definition.ProcessType;

/**
 * Creates the process descriptions for the public API from the registry and this node's
 * view.
 *
 * @param payloads deserializes the arguments of processes
 * @param types the process types by name
 * @param registry provides the records of processes and their replicas
 * @param nodes resolves the nodes on which processes run
 * @param replicas determines the roles of instances
 * @param unreachable identifies the processes that are waiting for their replicated state
 * @param defaultShutdownTimeout how long a process may take to stop if neither its spec
 * nor its type sets a timeout
 */
public record ProcessLookup(PayloadSerializer payloads, Map<String, ProcessType> types, Registry registry, Nodes nodes,
		Replicas replicas, UnreachableStates unreachable, Duration defaultShutdownTimeout) {

	public ProcessInfo info(ProcessRecord record) {
		return new RegisteredProcess(this, record);
	}

	public List<ProcessInfo> infos(List<ProcessRecord> records) {
		List<ProcessInfo> infos = new ArrayList<>(records.size());
		records.forEach((record) -> infos.add(info(record)));
		return infos;
	}

	/**
	 * Return the description of a process, or {@code null} if it is not in the registry.
	 */
	public @Nullable ProcessInfo find(String id) {
		ProcessRecord record = this.registry.get(id);
		return (record != null) ? info(record) : null;
	}

	/**
	 * Return the processes that have an instance on a node.
	 */
	public List<ProcessInfo> onNode(HubNode node) {
		List<ProcessRecord> there = this.registry.onNode(node.id());
		return infos(this.registry.hasReplicas() ? there.stream()
			.map((record) -> this.registry.get(record.process()))
			.filter(Objects::nonNull)
			.distinct()
			.toList() : there);
	}

	/**
	 * Return the state of an instance as it is shown to users. This is {@code WAITING} if
	 * the instance is waiting for a node or for its saved state, and otherwise the state
	 * in the record.
	 */
	public ProcessState state(Cluster cluster, ProcessRecord record) {
		boolean waiting = record.state() == ProcessState.RUNNING
				&& (cluster.isWaiting(record) || this.unreachable.whyWaiting(record.process()) != null);
		return waiting ? ProcessState.WAITING : record.state();
	}

	/**
	 * Return the shutdown timeout for processes of a type whose spec does not set one.
	 */
	public Duration shutdownTimeout(ProcessType type) {
		Duration timeout = type.shutdownTimeout();
		return (timeout != null) ? timeout : this.defaultShutdownTimeout;
	}

}
