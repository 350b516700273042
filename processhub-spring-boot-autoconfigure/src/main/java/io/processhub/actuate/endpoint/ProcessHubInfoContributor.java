/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.actuate.endpoint;

import java.util.LinkedHashMap;
import java.util.Map;

import org.springframework.boot.actuate.info.Info;
import org.springframework.boot.actuate.info.InfoContributor;

import io.processhub.HubNode;
import io.processhub.ProcessHubOperations;
import io.processhub.core.ProcessHubs;

/**
 * {@link InfoContributor} that exposes the ProcessHub version, and the id and name of
 * this node in each hub.
 *
 * @since 0.1.0
 */
public class ProcessHubInfoContributor implements InfoContributor {

	private final ProcessHubs hubs;

	/**
	 * Create a new {@code ProcessHubInfoContributor}.
	 * @param hubs the hubs
	 */
	public ProcessHubInfoContributor(ProcessHubs hubs) {
		this.hubs = hubs;
	}

	@Override
	public void contribute(Info.Builder builder) {
		Map<String, Object> details = new LinkedHashMap<>();
		String version = ProcessHubs.class.getPackage().getImplementationVersion();
		if (version != null) {
			details.put("version", version);
		}
		Map<String, Object> nodes = new LinkedHashMap<>();
		this.hubs.ids().forEach((id) -> nodes.put(id, node(this.hubs.get(id))));
		details.put("hubs", nodes);
		builder.withDetail("processhub", details);
	}

	private static Map<String, String> node(ProcessHubOperations hub) {
		if (!hub.isAlive()) {
			return Map.of();
		}
		HubNode node = hub.localNode();
		return Map.of("nodeId", node.id(), "nodeName", node.name());
	}

}
