/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.lifecycle;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

import org.apache.commons.logging.Log;

import io.processhub.directory.ProcessRecord;
import io.processhub.engine.records.Synchronizer;
import io.processhub.engine.support.HubContext;
import io.processhub.engine.support.ReconcileTrigger;
import io.processhub.engine.view.Nodes;
import io.processhub.logging.EscapingLog;
import io.processhub.registry.RegistryChange;

/**
 * Runs processes that were reassigned in the directory without a migration. This happens
 * in two cases:
 * <ul>
 * <li>The first instance (replica 0) of a process has failed permanently, and another
 * replica is promoted to take its place.</li>
 * <li>A process got a new spec that requires labels which this node lacks.</li>
 * </ul>
 */
public final class SuccessorActivator {

	private static final Log logger = EscapingLog.of(SuccessorActivator.class);

	private final HubContext context;

	private final Synchronizer synchronizer;

	private final Nodes nodes;

	private final ReconcileTrigger trigger;

	private final RunRequests runRequests;

	private final Activator activator;

	public SuccessorActivator(HubContext context, Synchronizer synchronizer, Nodes nodes, ReconcileTrigger trigger,
			RunRequests runRequests, Activator activator) {
		this.context = context;
		this.synchronizer = synchronizer;
		this.nodes = nodes;
		this.trigger = trigger;
		this.runRequests = runRequests;
		this.activator = activator;
	}

	/**
	 * Make replicas on the given node continue as the first instance (replica 0) of their
	 * processes. The other nodes are notified only after the promotion, because they
	 * might otherwise conclude from the changed replica numbers that the replicas were
	 * removed.
	 */
	public void promoteOn(String node, List<ProcessRecord> successors) {
		logger.info("%d permanently failed processes of hub '%s' continue with their replicas on %s"
			.formatted(successors.size(), this.context.hubId(), this.nodes.node(node)));
		runOn(node, successors);
	}

	/**
	 * Ask a node to run processes that the directory has assigned to it, and then
	 * announce them to the other nodes. If that node has left, the processes wait for a
	 * failover.
	 * @return a stage that completes when the announcement has been initiated
	 */
	public CompletionStage<Void> runOn(String node, List<ProcessRecord> successors) {
		String member = this.nodes.cluster().member(node);
		CompletionStage<?> running = CompletableFuture.completedStage(null);
		if (node.equals(this.context.node().id())) {
			running = this.activator.activate(successors);
		}
		else if (member != null) {
			running = this.runRequests.send(member, successors);
		}
		else {
			this.trigger.sweep();
		}
		return running.exceptionally((failure) -> null)
			.thenCompose((reply) -> this.synchronizer.learn(successors.stream().map(ProcessRecord::process).toList()))
			.thenAccept((current) -> this.synchronizer
				.publish(current.stream().map((record) -> RegistryChange.of(record.withoutHandover())).toList()));
	}

}
