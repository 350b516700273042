/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.lifecycle;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

import org.apache.commons.logging.Log;

import io.processhub.HubNode;
import io.processhub.ProcessState;
import io.processhub.directory.ProcessRecord;
import io.processhub.directory.ReplicaId;
import io.processhub.directory.SlotOperation;
import io.processhub.engine.placement.Loads;
import io.processhub.engine.placement.ReplicaPlan;
import io.processhub.engine.placement.Replicas;
import io.processhub.engine.protocol.FailureCode;
import io.processhub.engine.records.DirectoryClient;
import io.processhub.engine.records.DirectoryCommit;
import io.processhub.engine.records.Synchronizer;
import io.processhub.engine.support.BusyIds;
import io.processhub.engine.support.HubContext;
import io.processhub.engine.support.ReconcileTrigger;
import io.processhub.engine.view.Cluster;
import io.processhub.engine.view.Nodes;
import io.processhub.logging.EscapingLog;
import io.processhub.registry.Registry;
import io.processhub.registry.RegistryChange;
import io.processhub.supervisor.ProcessSupervisor;

/**
 * Adds the missing replicas of the processes whose first instance (replica 0) runs on
 * this node.
 */
public final class Replicator {

	private static final Log logger = EscapingLog.of(Replicator.class);

	private static final int BATCH = 512;

	private final HubContext context;

	private final Registry registry;

	private final Synchronizer synchronizer;

	private final Nodes nodes;

	private final BusyIds busy;

	private final ProcessSupervisor supervisor;

	private final Replicas replicas;

	private final Loads loads;

	private final ReconcileTrigger trigger;

	private final RunRequests runRequests;

	private final DirectoryReports reports;

	public Replicator(HubContext context, Registry registry, Synchronizer synchronizer, Nodes nodes, BusyIds busy,
			ProcessSupervisor supervisor, Replicas replicas, Loads loads, ReconcileTrigger trigger,
			RunRequests runRequests, DirectoryReports reports) {
		this.context = context;
		this.registry = registry;
		this.synchronizer = synchronizer;
		this.nodes = nodes;
		this.busy = busy;
		this.supervisor = supervisor;
		this.replicas = replicas;
		this.loads = loads;
		this.trigger = trigger;
		this.runRequests = runRequests;
		this.reports = reports;
	}

	/**
	 * Begin to add the missing replicas of all processes of this node.
	 * @return {@code false} if a process was skipped because it is busy or not running
	 * yet
	 */
	public CompletionStage<Boolean> addAllMissing() {
		Cluster cluster = this.nodes.cluster();
		if (this.replicas.isSingleInstance(cluster)) {
			return CompletableFuture.completedStage(true);
		}
		List<String> incomplete = new ArrayList<>();
		boolean busy = false;
		for (ProcessRecord record : this.registry.onNode(this.context.node().id())) {
			promoteIfFirstFailed(record);
			boolean working = record.replicaNumber() == 0 && record.state() == ProcessState.RUNNING;
			if (working && !this.replicas.plan(cluster, record, false).isComplete()) {
				if (this.busy.contains(record.id()) || !this.supervisor.contains(record.id())) {
					busy = true;
				}
				else {
					incomplete.add(record.id());
				}
			}
		}
		// Do not await the result: adding replicas can be slow and must not block the
		// reconciler
		addMissing(incomplete);
		return CompletableFuture.completedStage(!busy);
	}

	/**
	 * Ask the directory to make a local replica the first instance (replica 0) of its
	 * process, if the current first instance has failed permanently.
	 */
	private void promoteIfFirstFailed(ProcessRecord record) {
		ProcessRecord first = (record.replicaNumber() > 0) ? this.registry.get(record.process()) : null;
		if (first != null && first.state() == ProcessState.FAILED && record.state() == ProcessState.RUNNING
				&& this.supervisor.contains(record.process()) && !this.busy.contains(first.id())) {
			this.reports.promoteReplica(first);
		}
	}

	/**
	 * Add the missing replicas of the given processes.
	 * @return a stage that completes when all new replicas are running or could not be
	 * started
	 */
	CompletionStage<Void> addMissing(Collection<String> processes) {
		Cluster cluster = this.loads.batch();
		List<SlotOperation> operations = new ArrayList<>();
		for (String process : processes) {
			ProcessRecord first = this.registry.get(process);
			if (first != null) {
				plan(cluster, first, operations);
			}
		}
		if (operations.isEmpty()) {
			return CompletableFuture.completedStage(null);
		}
		BusyIds.Marks assigning = this.busy.markEach(processes);
		return this.synchronizer.commit(operations, (commit) -> assignedByNode(operations, commit))
			.thenApply(this::run)
			.whenComplete((running, failure) -> assigning.releaseAll())
			.thenCompose((running) -> running)
			.whenComplete((done, failure) -> {
				if (failure != null || processes.stream().anyMatch(this::isIncomplete)) {
					this.trigger.reconcileLater();
				}
			});
	}

	private boolean isIncomplete(String process) {
		ProcessRecord first = this.registry.on(this.context.node().id(), process);
		return first != null && first.replicaNumber() == 0 && first.state() == ProcessState.RUNNING
				&& !this.replicas.plan(this.nodes.cluster(), first, false).isComplete();
	}

	private void plan(Cluster cluster, ProcessRecord first, List<SlotOperation> operations) {
		ReplicaPlan plan = this.replicas.plan(cluster, first, false);
		Map<String, Long> epochs = new HashMap<>();
		this.registry.replicas(first.id()).forEach((replica) -> epochs.put(replica.id(), replica.epoch()));
		plan.dropped().forEach((id) -> operations.add(new SlotOperation.Abandon(id, epochs.getOrDefault(id, 0L))));
		plan.replaced()
			.forEach((id, node) -> operations
				.add(new SlotOperation.Assign(id, epochs.getOrDefault(id, 0L), node.id(), token(), null)));
		plan.replaced().values().forEach(cluster.placement()::placed);
		plan.added().values().forEach(cluster.placement()::placed);
		plan.added()
			.forEach((number, node) -> operations.add(new SlotOperation.Replicate(ReplicaId.of(first.id(), number),
					first.incarnation(), node.id(), token())));
	}

	/**
	 * Return a new token, which is the id of an assignment. Replicas do not share a
	 * token, so that a replica can still be recognized by its token after it has been
	 * promoted to replica 0.
	 */
	private long token() {
		return this.context.token();
	}

	private Map<String, List<ProcessRecord>> assignedByNode(List<SlotOperation> operations, DirectoryCommit commit) {
		Map<String, List<ProcessRecord>> byNode = new HashMap<>();
		for (SlotOperation operation : operations) {
			DirectoryClient.RecordReply reply = commit.replies().get(operation.id());
			ProcessRecord current = commit.acceptedOrRefresh(operation.id());
			if (reply == null || current == null) {
				continue;
			}
			if (operation instanceof SlotOperation.Abandon) {
				commit.publish(RegistryChange.removal(operation.id(), reply.outcome().revision()));
			}
			else {
				this.registry.apply(RegistryChange.of(current));
				byNode.computeIfAbsent(current.node(), (node) -> new ArrayList<>()).add(current);
			}
		}
		return byNode;
	}

	private CompletionStage<Void> run(Map<String, List<ProcessRecord>> byNode) {
		List<CompletableFuture<?>> runRequests = new ArrayList<>();
		byNode.forEach((node, records) -> {
			for (int from = 0; from < records.size(); from += BATCH) {
				List<ProcessRecord> batch = records.subList(from, Math.min(from + BATCH, records.size()));
				runRequests.add(run(node, batch).toCompletableFuture());
			}
		});
		return CompletableFuture.allOf(runRequests.toArray(CompletableFuture[]::new));
	}

	private CompletionStage<Void> run(String node, List<ProcessRecord> records) {
		String member = this.nodes.cluster().member(node);
		if (member == null) {
			return CompletableFuture.completedStage(null);
		}
		BusyIds.Marks starting = this.busy.markEach(records.stream().map(ProcessRecord::process).toList());
		return this.runRequests.send(member, records, Map.of(), (partial) -> partial.ids().forEach(starting::release))
			.handle((reply, failure) -> {
				starting.releaseAll();
				HubNode target = this.nodes.node(node);
				if (failure != null) {
					// Only log the failure. No retry is needed, because the reconciler of
					// the target node starts the replicas that are assigned to it
					logger.warn("Hub '%s' got no confirmation from %s that %d replicas run there: %s".formatted(
							this.context.hubId(), target, records.size(), FailureCode.unwrap(failure).getMessage()));
				}
				else {
					logger.debug(
							"Hub '%s' added %d replicas on %s".formatted(this.context.hubId(), records.size(), target));
				}
				return null;
			});
	}

}
