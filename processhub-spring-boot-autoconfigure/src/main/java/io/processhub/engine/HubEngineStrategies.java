/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine;

import io.processhub.strategy.DistributionStrategy;
import io.processhub.strategy.MigrationStrategy;
import io.processhub.strategy.PartitionToleranceStrategy;
import io.processhub.strategy.RedundancyStrategy;
import io.processhub.strategy.SynchronizationStrategy;

/**
 * The strategies of a hub.
 *
 * @param distribution decides on which nodes processes run
 * @param redundancy decides how many instances a process has
 * @param migration defines the steps of a migration
 * @param synchronization decides how registry changes are propagated
 * @param partitionTolerance decides whether this side of a network partition may keep
 * working
 */
public record HubEngineStrategies(DistributionStrategy distribution, RedundancyStrategy redundancy,
		MigrationStrategy migration, SynchronizationStrategy synchronization,
		PartitionToleranceStrategy partitionTolerance) {
}
