/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.heal;

import org.apache.commons.logging.Log;

import io.processhub.engine.routing.Router;
import io.processhub.engine.support.HubContext;
import io.processhub.engine.support.ReconcileTrigger;
import io.processhub.engine.view.Cluster;
import io.processhub.engine.view.Nodes;
import io.processhub.logging.EscapingLog;
import io.processhub.supervisor.ProcessSupervisor;

/**
 * Stops the processes on this node and rejects operations while this node has no quorum.
 */
public final class QuorumGuard {

	private static final Log logger = EscapingLog.of(QuorumGuard.class);

	private final HubContext context;

	private final Nodes nodes;

	private final ProcessSupervisor supervisor;

	private final Router router;

	private final ReconcileTrigger trigger;

	private final Runnable onQuorumRestored;

	private volatile boolean stopped;

	/**
	 * Create a new {@code QuorumGuard}.
	 * @param onQuorumRestored a callback that runs when the quorum is gained or restored
	 */
	public QuorumGuard(HubContext context, Nodes nodes, ProcessSupervisor supervisor, Router router,
			ReconcileTrigger trigger, Runnable onQuorumRestored) {
		this.context = context;
		this.nodes = nodes;
		this.supervisor = supervisor;
		this.router = router;
		this.trigger = trigger;
		this.onQuorumRestored = onQuorumRestored;
	}

	public void clusterChanged(Cluster before, Cluster after) {
		boolean never = !after.quorum() && after.complete() && !after.undecided() && !this.stopped;
		if (before.quorum() != after.quorum() || never) {
			this.context.background().execute(this::applyQuorum);
		}
	}

	/**
	 * Stop the processes of this node if it has no quorum, or allow them to run again if
	 * it has one. Reads the current cluster state instead of relying on the change that
	 * triggered this call.
	 */
	private synchronized void applyQuorum() {
		Cluster cluster = this.nodes.cluster();
		int nodes = cluster.view().nodes().size() - cluster.silent();
		if (cluster.quorum()) {
			if (this.stopped) {
				logger.info("Hub '%s' on %s has a quorum again with %d nodes and resumes its work"
					.formatted(this.context.hubId(), this.context.node(), nodes));
				this.stopped = false;
				this.supervisor.permit();
				this.trigger.sweep();
			}
			this.onQuorumRestored.run();
		}
		else if (!this.stopped) {
			this.stopped = true;
			logger
				.error(("Hub '%s' on %s has no quorum with %d nodes: it stops its %d processes and refuses operations "
						+ "until other nodes are back, or %s")
					.formatted(this.context.hubId(), this.context.node(), nodes, this.supervisor.size(),
							this.nodes.memberList().listed().isInEffect()
									? "it has replaced the member list in the database" : "the quorum is reset"));
			this.supervisor.forbid();
			this.router.refuseAll();
		}
	}

}
