/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.view;

import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;

import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;

import io.processhub.engine.support.HubContext;
import io.processhub.supervisor.definition.ProcessType;

/**
 * Logs a warning once if a hub with durable processes runs on several nodes without a
 * quorum.
 */
final class MissingQuorumWarning {

	private static final Log logger = LogFactory.getLog(MissingQuorumWarning.class);

	private final String hub;

	private final List<String> types;

	private final AtomicBoolean pending;

	MissingQuorumWarning(HubContext context, boolean safeFromSplitBrain) {
		this.hub = context.hubId();
		this.types = context.types()
			.values()
			.stream()
			.filter((type) -> type.states().isWriteThrough())
			.map(ProcessType::currentName)
			.distinct()
			.sorted()
			.toList();
		this.pending = new AtomicBoolean(!safeFromSplitBrain && !this.types.isEmpty());
	}

	void clusterChanged(Cluster cluster) {
		int nodes = cluster.view().nodes().size();
		if (nodes > 1 && this.pending.compareAndSet(true, false)) {
			logger.warn(("Hub '%1$s' runs the durable process types %2$s on %3$d nodes without a quorum. In a network "
					+ "partition, both sides run the same processes: with CLUSTER, the acknowledged changes of one "
					+ "side are lost when the partition heals; with STORE, the sides take the processes from each "
					+ "other, and calls fail or time out. Set 'processhub.hubs.%1$s.partition-tolerance.strategy' to "
					+ "'store-quorum', which lets the database choose one side, and works with two nodes. Without "
					+ "'processhub.store.type: jdbc', use 'static-quorum' or 'majority-quorum' and at least three nodes")
				.formatted(this.hub, this.types, nodes));
		}
	}

}
