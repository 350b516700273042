/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.dashboard;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

import org.jspecify.annotations.Nullable;

import io.processhub.HubNode;
import io.processhub.ProcessHubOperations;
import io.processhub.ProcessInstance;
import io.processhub.StateProblems;
import io.processhub.dashboard.DrawnInstance.Highlight;

/**
 * A snapshot of a hub as seen from this node.
 *
 * @param local this node, or {@code null} if the hub is not running on it
 * @param partitioned whether this node has no quorum
 * @param problems the processes of this node whose state cannot be handed over
 * @param nodes the nodes by id, oldest first, followed by departed nodes that still have
 * processes assigned
 * @param events the recent events, newest first
 * @param takenAt the time of the snapshot, in nanoseconds of a monotonic clock
 */
record DashboardHubSnapshot(@Nullable HubNode local, boolean partitioned, StateProblems problems,
		Map<String, DashboardNodeSnapshot> nodes, List<EventSummary> events, long takenAt) {

	private static final int MAX_EVENTS = 50;

	static DashboardHubSnapshot take(ProcessHubOperations hub, @Nullable DashboardHubSnapshot last, long now) {
		Map<HubNode, List<DrawnInstance>> cells = new LinkedHashMap<>();
		Collection<HubNode> current = hub.nodes();
		current.forEach((node) -> cells.put(node, new ArrayList<>()));
		hub.forEach((process) -> {
			boolean first = true;
			for (ProcessInstance instance : process.instances()) {
				cells.computeIfAbsent(instance.node(), (node) -> new ArrayList<>())
					.add(DrawnInstance.of(process.id(), first, instance));
				first = false;
			}
		});
		Highlight newCellHighlight = (last != null) ? Highlight.ARRIVED : Highlight.NONE;
		Map<String, DashboardNodeSnapshot> nodes = new LinkedHashMap<>();
		cells.forEach((node, of) -> {
			DashboardNodeSnapshot before = (last != null) ? last.nodes.get(node.id()) : null;
			boolean present = current.contains(node);
			// The hub forgets the name of a departed node, so take it from the previous
			// snapshot
			HubNode named = (present || before == null) ? node : before.node();
			nodes.put(node.id(), DashboardNodeSnapshot.take(named, present, present && !hub.takesProcesses(node), of,
					before, newCellHighlight, now));
		});
		List<EventSummary> events = hub.history().stream().limit(MAX_EVENTS).map(EventSummary::of).toList();
		return new DashboardHubSnapshot(hub.isAlive() ? hub.localNode() : null, hub.isPartitioned(),
				hub.stateProblems(), nodes, events, now);
	}

	/**
	 * Return whether the page must be updated.
	 * @param last the previous snapshot, from which this one was derived
	 */
	boolean differsFrom(DashboardHubSnapshot last) {
		return !Objects.equals(this.local, last.local) || this.partitioned != last.partitioned
				|| !this.problems.equals(last.problems) || !this.nodes.keySet().equals(last.nodes.keySet())
				|| hasNewEvents(last) || this.nodes.values().stream().anyMatch(DashboardNodeSnapshot::changed);
	}

	boolean hasNewEvents(DashboardHubSnapshot last) {
		return !this.events.equals(last.events);
	}

}
