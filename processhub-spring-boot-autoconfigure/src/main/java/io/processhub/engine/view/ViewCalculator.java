/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.view;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

import io.processhub.HubNode;
import io.processhub.engine.view.NodeRecord.Status;
import io.processhub.strategy.DistributionStrategy;
import io.processhub.strategy.HubView;
import io.processhub.strategy.RedundancyStrategy;
import io.processhub.supervisor.definition.ProcessType;

/**
 * Calculates the view of the hub from the announcements of its nodes.
 *
 * @param distribution decides on which nodes processes run
 * @param redundancy decides how many instances a process has
 * @param localTypes the process types of this node, including those that it lacks the
 * labels to run
 */
record ViewCalculator(DistributionStrategy distribution, RedundancyStrategy redundancy,
		Map<String, ProcessType> localTypes) {

	/**
	 * Calculate the current cluster snapshot. Its quorum flag is always {@code false},
	 * and is set by the caller.
	 * @param records the present nodes by member, including this node
	 * @param complete whether every member is known either to run the hub or not to run
	 * it
	 * @param before the previous snapshot, whose view is reused if no node has changed
	 */
	Cluster calculate(NodeRecord self, Map<String, NodeRecord> records, boolean complete, Cluster before) {
		List<HubNode> nodes = new ArrayList<>();
		List<HubNode> targets = new ArrayList<>();
		Map<String, String> memberOf = new HashMap<>();
		Map<String, HubNode> foreign = new HashMap<>();
		Map<String, Set<String>> types = new HashMap<>();
		Set<Set<String>> kinds = new HashSet<>();
		kinds.add(this.localTypes.keySet());
		Map<String, NodeTraits> traits = new HashMap<>();
		SharedSettings common = self.sharedSettings();
		for (Map.Entry<String, NodeRecord> member : records.entrySet()) {
			NodeRecord record = member.getValue();
			memberOf.put(record.node().id(), member.getKey());
			if (record.isForeign()) {
				foreign.put(record.node().id(), record.node());
				continue;
			}
			nodes.add(record.node());
			traits.put(record.node().id(), record.traits());
			// Include the nodes that accept no processes in the comparison of types,
			// because a leaving node may still run processes that no other node can run
			kinds.add(record.types());
			common = common.common(record.sharedSettings(), record.types());
			if (record.status() == Status.UP && self.sharedSettings().placesLike(record.sharedSettings())) {
				targets.add(record.node());
				types.put(record.node().id(), record.types());
			}
		}
		if (targets.isEmpty()) {
			// No node that is UP has this node's placement settings, so fall back to
			// those with different settings. They may migrate the processes again, but
			// that is better than having no node for them
			records.values().stream().filter((record) -> record.status() == Status.UP).forEach((record) -> {
				targets.add(record.node());
				types.put(record.node().id(), record.types());
			});
		}
		HubView last = before.view();
		List<NodeRecord> compatible = records.values().stream().filter((record) -> !record.isForeign()).toList();
		if (nodes.equals(last.nodes()) && targets.equals(last.targets())
				&& before.topology().hasSameStoreAccess(traits)) {
			return new Cluster(last, before.placement(), before.replicas(), false, memberOf, foreign, complete, 0,
					before.types(), common, before.topology(), before.replication().next(compatible, before.replicas()),
					false);
		}
		HubView view = new HubView(last.version() + 1, self.node(), nodes, targets);
		int replicas = this.redundancy.replicas(view);
		return new Cluster(view, this.distribution.placement(view), replicas, false, memberOf, foreign, complete, 0,
				(kinds.size() > 1) ? types : Map.of(), common, new Topology(traits, targets, this.localTypes),
				before.replication().next(compatible, replicas), false);
	}

}
