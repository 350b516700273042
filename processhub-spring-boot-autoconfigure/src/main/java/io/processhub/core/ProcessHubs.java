/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.core;

import java.util.Set;

import io.processhub.HubNotFoundException;
import io.processhub.HubProcessSupervisor;

/**
 * Provides access to all hubs of the application, and starts and stops them. Thread-safe.
 *
 * @since 0.1.0
 */
public interface ProcessHubs {

	/**
	 * Return the ids of all hubs.
	 * @return the hub ids, in the order of their configuration
	 */
	Set<String> ids();

	/**
	 * Return the operations of a hub. They can be obtained before the hub is running.
	 * @param hubId the hub id
	 * @return the operations of the hub
	 * @throws HubNotFoundException if there is no such hub
	 */
	ProcessHubTemplate get(String hubId);

	/**
	 * Return the operations of the primary hub, which is the one that is injected without
	 * a qualifier.
	 * @return the operations of the primary hub
	 */
	ProcessHubTemplate primary();

	/**
	 * Return the supervisor of a hub. It can be obtained before the hub is running.
	 * @param hubId the hub id
	 * @return the supervisor of the hub on this node
	 * @throws HubNotFoundException if there is no such hub
	 */
	default HubProcessSupervisor supervisor(String hubId) {
		return get(hubId).supervisor();
	}

	/**
	 * Start a hub that is not running, and wait until it runs.
	 * @param hubId the hub id
	 * @throws HubNotFoundException if there is no such hub
	 */
	void start(String hubId);

	/**
	 * Stop a hub on this node, and wait until its processes have moved to the other
	 * nodes.
	 * @param hubId the hub id
	 * @throws HubNotFoundException if there is no such hub
	 */
	void stop(String hubId);

}
