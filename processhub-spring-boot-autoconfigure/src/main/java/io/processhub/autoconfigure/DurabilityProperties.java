/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure;

import java.time.Duration;

import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Properties that control how process state survives the loss of a node.
 *
 * @param checkpointInterval How often changed state is checkpointed to other members, for
 * processes that are durable = AUTO, have no replicas and are not background processes.
 * Under load, checkpoints are taken less often.
 * @param startWithNodes Number of nodes, including itself, that a starting node waits for
 * before it restores processes from the database. Without this wait, the first node after
 * a full cluster restart would start them all.
 * @param startPatience Maximum time to wait for the number of nodes given by
 * 'start-with-nodes'.
 * @param whenStoreFails Behavior of processes that are durable = STORE while the store is
 * unavailable. Their replies wait either for the store or for a backup of the state on
 * other members. Such backups are lost if all nodes go down before the store has
 * recovered.
 * @param batchSize Maximum number of process states that are written to the store in one
 * batch.
 * @param writers Number of threads that write state to the store, 4 at most.
 * @param keepRemoved How long the store keeps a tombstone for a removed process, so that
 * a node that was isolated cannot bring the process back. Also how long it keeps the
 * state of a process that 'ensure' has stopped.
 * @since 0.1.0
 */
public record DurabilityProperties(@DefaultValue("1s") Duration checkpointInterval,
		@DefaultValue("1") int startWithNodes, @DefaultValue("30s") Duration startPatience,
		@DefaultValue("wait") WhenStoreFails whenStoreFails, @DefaultValue("512") int batchSize,
		@DefaultValue("2") int writers, @DefaultValue("7d") Duration keepRemoved) {

	/**
	 * The condition for releasing replies while the store is unavailable.
	 */
	public enum WhenStoreFails {

		/**
		 * Hold replies until the store has saved the state.
		 */
		WAIT,

		/**
		 * Hold replies until the state has been backed up on other members of the
		 * cluster.
		 */
		CLUSTER

	}

}
