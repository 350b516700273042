/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.actuate.endpoint;

import java.util.List;
import java.util.Map;
import java.util.Set;

import org.springframework.boot.actuate.endpoint.OperationResponseBody;

import io.processhub.HubProcessSupervisor;
import io.processhub.SupervisedInstance;
import io.processhub.core.ProcessHubTemplate;

/**
 * Description of a hub, including its nodes and recent events.
 *
 * @param id the hub id
 * @param summary the key figures of the hub
 * @param requiredNodes the number of nodes that are needed for a quorum, or 0 if the
 * quorum does not depend on the number of nodes
 * @param strategies the strategy names by kind
 * @param types the process types that are defined on this node
 * @param crashed the instances on this node that have crashed, the most recent failure
 * first
 * @param nodes the nodes, oldest first
 * @param events the recent events, newest first
 * @since 0.1.0
 */
public record HubDescriptor(String id, HubSummary summary, int requiredNodes, Map<String, String> strategies,
		Set<String> types, List<SupervisedInstance> crashed, List<NodeDescriptor> nodes,
		List<EventDescriptor> events) implements OperationResponseBody {

	private static final int MAX_ENTRIES = 50;

	static HubDescriptor of(ProcessHubTemplate hub, HubCatalog catalog) {
		String id = hub.hubId();
		HubProcessSupervisor supervisor = hub.supervisor();
		return new HubDescriptor(id, HubSummary.of(hub), hub.requiredNodes(), catalog.strategies(id),
				supervisor.types(), supervisor.crashedInstances().stream().limit(MAX_ENTRIES).toList(),
				NodeDescriptor.allOf(hub),
				hub.history().stream().limit(MAX_ENTRIES).map(EventDescriptor::ofHub).toList());
	}

}
