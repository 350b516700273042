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
import io.processhub.directory.ProcessRecord;
import io.processhub.directory.SlotOperation;
import io.processhub.engine.placement.UnreadableStates;
import io.processhub.engine.records.DirectoryCommit;
import io.processhub.engine.records.Synchronizer;
import io.processhub.engine.support.HubContext;
import io.processhub.engine.support.ReconcileTrigger;
import io.processhub.engine.view.Cluster;
import io.processhub.engine.view.Nodes;
import io.processhub.logging.ErrorText;
import io.processhub.logging.EscapingLog;
import io.processhub.registry.Registry;
import io.processhub.registry.RegistryChange;

/**
 * Reassigns processes whose state this node cannot deserialize to nodes that may be able
 * to. If no node can read the state, the process waits and the directory keeps its state.
 */
public final class ProcessRedirector {

	private static final Log logger = EscapingLog.of(ProcessRedirector.class);

	private final HubContext context;

	private final Registry registry;

	private final Synchronizer synchronizer;

	private final Nodes nodes;

	private final ReconcileTrigger trigger;

	private final UnreadableStates unreadable;

	private final RunRequests runRequests;

	private final InstanceRemoval removal;

	public ProcessRedirector(HubContext context, Registry registry, Synchronizer synchronizer, Nodes nodes,
			ReconcileTrigger trigger, UnreadableStates unreadable, RunRequests runRequests, InstanceRemoval removal) {
		this.context = context;
		this.registry = registry;
		this.synchronizer = synchronizer;
		this.nodes = nodes;
		this.trigger = trigger;
		this.unreadable = unreadable;
		this.runRequests = runRequests;
		this.removal = removal;
	}

	/**
	 * Reassign the processes whose state this node could not read.
	 * @param records the processes that this node tried to run
	 * @param failures the deserialization failures by process id; the state of the other
	 * processes is recorded as readable
	 */
	public void redirect(Collection<ProcessRecord> records, Map<String, Throwable> failures) {
		Cluster cluster = this.nodes.cluster();
		Map<HubNode, List<ProcessRecord>> plan = new HashMap<>();
		List<ProcessRecord> stranded = new ArrayList<>();
		List<ProcessRecord> further = new ArrayList<>();
		for (ProcessRecord record : records) {
			Throwable failure = failures.get(record.process());
			if (failure == null) {
				this.unreadable.markReadable(record.process());
				continue;
			}
			if (record.replicaNumber() > 0) {
				further.add(record);
				continue;
			}
			String reason = ErrorText.message(failure);
			this.unreadable.refuse(this.context.node().id(), Map.of(record.process(), reason));
			HubNode other = this.unreadable.alternative(cluster, record);
			if (other != null) {
				plan.computeIfAbsent(other, (node) -> new ArrayList<>()).add(record);
			}
			else if (this.unreadable.markWaiting(record.process(), reason)) {
				stranded.add(record);
			}
		}
		plan.forEach((node, passed) -> reassign(cluster, node, passed));
		// Remove the additional replicas (replica number above 0) whose state is
		// unreadable, instead of reassigning them. The node that runs replica 0 then
		// creates new replicas, which start without state
		this.removal.abandon(further);
		if (!stranded.isEmpty()) {
			String first = stranded.get(0).process();
			logger.error(("%d processes of hub '%s' wait because no node can read their state. They continue when a "
					+ "node joins that can. The first is '%s': %s")
				.formatted(stranded.size(), this.context.hubId(), first, this.unreadable.whyWaiting(first)));
		}
	}

	/**
	 * Assign processes of this node to another node, and ask that node to run them. No
	 * state is handed over except the copy that is already in the directory.
	 * @return a stage that completes when the other node has replied
	 */
	public CompletionStage<Void> reassign(Cluster cluster, HubNode node, List<ProcessRecord> records) {
		String member = cluster.member(node.id());
		if (member == null) {
			return CompletableFuture.completedStage(null);
		}
		long token = this.context.token();
		List<SlotOperation> assignments = new ArrayList<>();
		for (ProcessRecord record : records) {
			ProcessRecord there = this.registry.on(node.id(), record.process());
			assignments.add(new SlotOperation.Assign(record.id(), record.epoch(), node.id(), token, null,
					(there != null) ? there.id() : null));
		}
		return this.synchronizer.commit(assignments, this::assigned)
			.thenCompose((assigned) -> run(member, assigned))
			.thenAccept((back) -> {
				this.unreadable.refuse(node.id(), back.reasons());
				if (!back.reasons().isEmpty()) {
					// Trigger the reconciler of this node, because the other node could
					// not read the state either and has assigned some processes back
					this.trigger.sweep();
				}
			});
	}

	private List<ProcessRecord> assigned(DirectoryCommit commit) {
		List<ProcessRecord> assigned = new ArrayList<>();
		for (String id : commit.replies().keySet()) {
			ProcessRecord current = commit.acceptedOrRefresh(id);
			if (current != null) {
				commit.publishReplacedReplicas(current);
				this.registry.apply(RegistryChange.of(current));
				assigned.add(current);
			}
		}
		return assigned;
	}

	private CompletionStage<ReturnedProcesses> run(String member, List<ProcessRecord> assigned) {
		return assigned.isEmpty() ? CompletableFuture.completedStage(ReturnedProcesses.NONE)
				: this.runRequests.send(member, assigned);
	}

}
