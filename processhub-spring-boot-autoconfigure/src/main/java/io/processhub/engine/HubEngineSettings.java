/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine;

import java.time.Duration;
import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;

import io.processhub.ProcessSpec;
import io.processhub.supervisor.SupervisorSettings;

/**
 * The settings of a hub engine.
 *
 * @param hubId the hub id
 * @param nodeName the name of this node, or {@code null} to use its address
 * @param discoveryInterval how often each node repeats its announcement
 * @param purgeInterval the minimum time for which a node keeps the tombstone of a removed
 * id, so that a late update does not resurrect the process
 * @param callTimeout how long a call waits for its reply if the caller sets no timeout
 * @param migrationBaseTimeout how long a node waits for another node to start processes
 * or to rebalance, before it retries the request or relies on the directory instead
 * @param deadlockRecoveryTimeout how long the hub waits for the directory, or for the
 * next step of a migration strategy, before it continues without the result
 * @param maxConcurrentMigrations how many processes may migrate away from this node at
 * the same time
 * @param supervisor the supervision settings
 * @param processes the processes that are started with the hub
 * @param childMapping the names of the nodes on which these processes run, by process id,
 * if the distribution strategy is guided (manual placement)
 * @param durability the settings for state and processes that survive the loss of their
 * node
 * @param placement the zone and labels of this node, and how long migrations can be
 * postponed
 */
public record HubEngineSettings(String hubId, @Nullable String nodeName, Duration discoveryInterval,
		Duration purgeInterval, Duration callTimeout, Duration migrationBaseTimeout, Duration deadlockRecoveryTimeout,
		int maxConcurrentMigrations, SupervisorSettings supervisor, List<ProcessSpec> processes,
		Map<String, List<String>> childMapping, HubEngineDurability durability, HubEnginePlacement placement) {

	public HubEngineSettings {
		processes = List.copyOf(processes);
		childMapping = Map.copyOf(childMapping);
	}

}
