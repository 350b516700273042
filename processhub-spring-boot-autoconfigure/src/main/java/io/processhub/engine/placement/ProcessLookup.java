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
import io.processhub.supervisor.ProcessType;

/**
 * Describes processes for users, from their records and the view of this node.
 *
 * @param payloads deserializes their arguments
 * @param types the process types by name
 * @param registry the records of their further replicas
 * @param nodes the nodes that they run on
 * @param replicas the roles of their instances
 * @param unreachable finds the processes that wait for their state
 * @param defaultShutdownTimeout how long a process may take to stop if neither it nor its
 * type sets a limit
 * @since 0.1.0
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
	 * Return what is known of a process.
	 * @param id the process id
	 * @return the process, or {@code null} if there is none
	 */
	public @Nullable ProcessInfo find(String id) {
		ProcessRecord record = this.registry.get(id);
		return (record != null) ? info(record) : null;
	}

	/**
	 * Return the processes that have an instance on a node.
	 * @param node the node
	 * @return the processes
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
	 * Return the state of an instance as users see it.
	 * @param cluster the cluster
	 * @param record the record of the instance
	 * @return {@code WAITING} if it waits for a node or for its state
	 */
	public ProcessState state(Cluster cluster, ProcessRecord record) {
		boolean waiting = record.state() == ProcessState.RUNNING
				&& (cluster.isWaiting(record) || this.unreachable.whyWaiting(record.process()) != null);
		return waiting ? ProcessState.WAITING : record.state();
	}

	/**
	 * Return how long a process may take to stop unless its spec says so.
	 * @param type the type of the process
	 * @return the time
	 */
	public Duration shutdownTimeout(ProcessType type) {
		Duration timeout = type.shutdownTimeout();
		return (timeout != null) ? timeout : this.defaultShutdownTimeout;
	}

}
