/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine;

import java.time.Duration;
import java.util.List;
import java.util.Map;

import io.processhub.ProcessSpec;
import io.processhub.supervisor.SupervisorSettings;

import org.jspecify.annotations.Nullable;

/**
 * The settings of a hub engine.
 *
 * @param hubId the hub id
 * @param nodeName the name of this node, or {@code null} for its address
 * @param discoveryInterval how often each node announces itself again
 * @param purgeInterval the minimum time for which a node remembers that an id was
 * removed, so that a late update does not bring it back
 * @param callTimeout how long a call waits for its answer if the caller sets no timeout
 * @param migrationBaseTimeout how long a node waits for another one that is to start
 * processes, or to rebalance, before it asks again or leaves it to the directory
 * @param deadlockRecoveryTimeout how long the hub waits for the directory, or for the
 * next step of a migration strategy, before it goes on without it
 * @param maxConcurrentMigrations how many processes may move away from this node at the
 * same time
 * @param supervisor how processes are supervised
 * @param processes the processes that are started with the hub
 * @param childMapping the names of the nodes that these run on, by process id, if the
 * distribution strategy is guided
 * @param durability how states and processes outlive their nodes
 * @param placement the zone and the labels of this node, and how long moves can wait
 * @since 0.1.0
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
