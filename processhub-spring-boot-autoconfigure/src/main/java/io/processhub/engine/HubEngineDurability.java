/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine;

import java.time.Duration;

/**
 * Settings for process state and processes that survive the loss of their node.
 *
 * @param checkpointInterval how often the state of durable processes is checkpointed if
 * their replies do not wait for a save
 * @param startWithNodes the number of nodes that a newly started node waits for before it
 * takes over processes
 * @param startTimeout how long to wait for that number of nodes
 * @param copiedInOutages whether, during an outage of the store, replies are released as
 * soon as other members hold a copy of the state
 * @param batchSize the maximum number of snapshots in one write to the store
 * @param writers the number of threads that write snapshots to the store
 * @param keepRemoved how long the store keeps the tombstones of removed processes
 */
public record HubEngineDurability(Duration checkpointInterval, int startWithNodes, Duration startTimeout,
		boolean copiedInOutages, int batchSize, int writers, Duration keepRemoved) {

	/**
	 * The default settings.
	 */
	public static final HubEngineDurability DEFAULT = new HubEngineDurability(Duration.ofSeconds(1), 1,
			Duration.ofSeconds(30), false, 512, 2, Duration.ofDays(7));

}
