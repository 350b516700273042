/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.reconcile;

import java.time.Duration;

import io.processhub.engine.support.HubContext;
import io.processhub.engine.view.Cluster;

/**
 * Makes a newly started node wait for other nodes before it takes over processes.
 * Otherwise, the first node after a full cluster restart would start all processes.
 */
public final class StartupBarrier {

	private final HubContext context;

	private final int nodes;

	private final long deadline;

	private volatile boolean open;

	/**
	 * Create a barrier whose timeout starts now.
	 * @param nodes the number of nodes that must accept processes
	 * @param timeout how long to wait for these nodes
	 */
	public StartupBarrier(HubContext context, int nodes, Duration timeout) {
		this.context = context;
		this.nodes = nodes;
		this.deadline = context.now() + timeout.toNanos();
	}

	/**
	 * Return whether enough nodes have joined or the timeout has expired. Once true, the
	 * result stays true.
	 */
	boolean isOpen(Cluster cluster) {
		this.open |= cluster.view().targets().size() >= this.nodes || this.context.now() - this.deadline >= 0;
		return this.open;
	}

}
