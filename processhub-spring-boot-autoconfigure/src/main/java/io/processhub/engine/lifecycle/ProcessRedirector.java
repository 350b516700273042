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
import org.apache.commons.logging.LogFactory;
import io.processhub.HubNode;
import io.processhub.directory.ProcessRecord;
import io.processhub.directory.SlotOperation;
import io.processhub.engine.placement.UnopenedStates;
import io.processhub.engine.records.DirectoryClient;
import io.processhub.engine.records.Synchronizer;
import io.processhub.engine.support.HubContext;
import io.processhub.engine.support.ReconcileTrigger;
import io.processhub.engine.view.Cluster;
import io.processhub.engine.view.Nodes;
import io.processhub.logging.ErrorText;
import io.processhub.registry.Registry;
import io.processhub.registry.RegistryChange;

/**
 * Assigns processes whose state this node cannot read to nodes that may. If no node can
 * read it, the process waits, and the directory keeps its state.
 *
 * @since 0.1.0
 */
public final class ProcessRedirector {

	private static final Log logger = LogFactory.getLog(ProcessRedirector.class);

	private final HubContext context;

	private final Registry registry;

	private final DirectoryClient directory;

	private final Synchronizer synchronizer;

	private final Nodes nodes;

	private final ReconcileTrigger trigger;

	private final UnopenedStates unopened;

	private final RunOrders orders;

	private final InstanceRemoval removal;

	public ProcessRedirector(HubContext context, Registry registry, DirectoryClient directory,
			Synchronizer synchronizer, Nodes nodes, ReconcileTrigger trigger, UnopenedStates unopened, RunOrders orders,
			InstanceRemoval removal) {
		this.context = context;
		this.registry = registry;
		this.directory = directory;
		this.synchronizer = synchronizer;
		this.nodes = nodes;
		this.trigger = trigger;
		this.unopened = unopened;
		this.orders = orders;
		this.removal = removal;
	}

	/**
	 * Assign processes to other nodes because this one cannot read their states.
	 * @param records the processes
	 * @param failures what is wrong with their states, by process id
	 */
	public void passOn(Collection<ProcessRecord> records, Map<String, Throwable> failures) {
		Cluster cluster = this.nodes.cluster();
		Map<HubNode, List<ProcessRecord>> plan = new HashMap<>();
		List<ProcessRecord> stranded = new ArrayList<>();
		List<ProcessRecord> further = new ArrayList<>();
		for (ProcessRecord record : records) {
			Throwable failure = failures.get(record.process());
			if (failure == null) {
				this.unopened.opened(record.process());
				continue;
			}
			if (record.number() > 0) {
				further.add(record);
				continue;
			}
			String reason = ErrorText.message(failure);
			this.unopened.refuse(this.context.node().id(), Map.of(record.process(), reason));
			HubNode other = this.unopened.alternative(cluster, record);
			if (other != null) {
				plan.computeIfAbsent(other, (node) -> new ArrayList<>()).add(record);
			}
			else if (this.unopened.await(record.process(), reason)) {
				stranded.add(record);
			}
		}
		plan.forEach((node, passed) -> reassign(cluster, node, passed));
		// The node of the first instance adds others, which begin without a state
		this.removal.abandon(further);
		if (!stranded.isEmpty()) {
			String first = stranded.get(0).process();
			logger.error(("%d processes of hub '%s' wait because no node can read their state. They continue when a "
					+ "node joins that can. The first is '%s': %s")
				.formatted(stranded.size(), this.context.hubId(), first, this.unopened.whyWaiting(first)));
		}
	}

	/**
	 * Assign processes of this node to another one, without handing over any state but
	 * the copy in the directory, and order that node to run them.
	 * @param cluster the cluster
	 * @param node the other node
	 * @param records the processes
	 * @return completes when the other node has replied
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
		return this.directory.change(assignments).thenCompose((answers) -> run(member, answers)).thenAccept((back) -> {
			this.unopened.refuse(node.id(), back.reasons());
			if (!back.reasons().isEmpty()) {
				// They are this node's again
				this.trigger.sweep();
			}
		});
	}

	private CompletionStage<ReturnedProcesses> run(String member, Map<String, DirectoryClient.Answer> answers) {
		List<ProcessRecord> assigned = new ArrayList<>();
		List<RegistryChange> dropped = new ArrayList<>();
		answers.forEach((id, answer) -> {
			ProcessRecord current = answer.outcome().present();
			if (answer.done() && current != null) {
				dropped.addAll(this.synchronizer.replacedBy(current));
				this.registry.apply(RegistryChange.of(current));
				assigned.add(current.withHandover(answer.outcome().handover()));
			}
			else {
				this.synchronizer.learn(id, answer);
			}
		});
		this.synchronizer.announce(dropped);
		return assigned.isEmpty() ? CompletableFuture.completedStage(ReturnedProcesses.NONE)
				: this.orders.send(member, assigned);
	}

}
