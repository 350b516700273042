/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.control;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.processhub.ProcessFailure;
import io.processhub.ProcessState;
import io.processhub.SupervisedInstance;
import io.processhub.SupervisedInstance.Status;
import io.processhub.directory.ProcessRecord;
import io.processhub.engine.placement.ProcessLookup;
import io.processhub.engine.support.HubContext;
import io.processhub.engine.view.Cluster;
import io.processhub.logging.ErrorText;
import io.processhub.supervisor.InstanceStatus;
import io.processhub.supervisor.ProcessSupervisor;

/**
 * Describes the instances that the registry assigns to this node, with the status that
 * they have in the supervisor. Only the last failures are kept here, because a failure
 * must outlive the cell of a process that has failed permanently.
 */
public final class LocalInstances {

	private final Map<String, ProcessFailure> failures = new ConcurrentHashMap<>();

	private final HubContext context;

	private final ProcessLookup lookup;

	private final ProcessSupervisor supervisor;

	public LocalInstances(HubContext context, ProcessLookup lookup, ProcessSupervisor supervisor) {
		this.context = context;
		this.lookup = lookup;
		this.supervisor = supervisor;
	}

	public void crashed(String id, Throwable cause) {
		Instant now = Instant.ofEpochMilli(this.context.scheduler().currentTimeMillis());
		this.failures.put(id, new ProcessFailure(now, cause.getClass().getName(), ErrorText.message(cause)));
		if (record(id) == null) {
			// The process has already left this node, so no later change would evict it
			this.failures.remove(id);
		}
	}

	/**
	 * Forget the failure of a process that has left this node.
	 */
	public void registryChanged(@Nullable ProcessRecord before, @Nullable ProcessRecord after) {
		if (before != null && before.node().equals(this.context.node().id()) && (after == null
				|| !after.node().equals(before.node()) || after.incarnation() != before.incarnation())) {
			this.failures.remove(before.process());
		}
	}

	public List<SupervisedInstance> all() {
		List<ProcessRecord> records = this.lookup.registry().onNode(this.context.node().id());
		return describe(records.stream().map(ProcessRecord::process).distinct().sorted());
	}

	public List<SupervisedInstance> crashed() {
		return describe(this.failures.entrySet()
			.stream()
			.sorted(Map.Entry.comparingByValue(Comparator.comparing(ProcessFailure::time).reversed()))
			.map(Map.Entry::getKey));
	}

	private List<SupervisedInstance> describe(Stream<String> ids) {
		return ids.map(this::find).filter(Objects::nonNull).toList();
	}

	public @Nullable SupervisedInstance find(String id) {
		ProcessRecord record = record(id);
		if (record == null) {
			return null;
		}
		ProcessFailure failure = this.failures.get(id);
		InstanceStatus present = this.supervisor.status(id);
		return new SupervisedInstance(id, this.lookup.info(record).type(), this.lookup.replicas().role(record),
				(present != null) ? present.status() : statusWithoutCell(record, failure != null),
				(present != null) ? present.restarts() : record.restarts(), failure);
	}

	private Status statusWithoutCell(ProcessRecord record, boolean crashed) {
		Cluster cluster = this.lookup.nodes().cluster();
		ProcessState state = this.lookup.state(cluster, record);
		if (state == ProcessState.FAILED) {
			return Status.FAILED;
		}
		if (state == ProcessState.WAITING || !cluster.quorum()) {
			return Status.WAITING;
		}
		return crashed ? Status.RESTARTING : Status.STARTING;
	}

	private @Nullable ProcessRecord record(String id) {
		return this.lookup.registry().on(this.context.node().id(), id);
	}

}
