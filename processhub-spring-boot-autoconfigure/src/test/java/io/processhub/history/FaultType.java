/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.history;

/**
 * The types of {@link Fault}.
 */
enum FaultType {

	/**
	 * One node and the other nodes do not reach each other.
	 */
	ISOLATE,

	/**
	 * The largest minority and the majority do not reach each other.
	 */
	SPLIT,

	/**
	 * No node reaches another.
	 */
	SHATTER,

	/**
	 * Two groups do not reach each other, but one node reaches both.
	 */
	BRIDGE,

	/**
	 * Packets between one node and some of the others are dropped in one direction.
	 */
	ONE_WAY,

	/**
	 * A node responds to the packets of the others with TCP resets.
	 */
	REJECT,

	/**
	 * Only the connections of Hazelcast are silent between one node and the others.
	 */
	CLUSTER_PORT,

	/**
	 * Only the connections for messages are silent between one node and the others.
	 */
	MESSAGE_PORT,

	/**
	 * One node and the database do not reach each other.
	 */
	DATABASE_CUT,

	/**
	 * No node reaches the database.
	 */
	DATABASE_OUTAGE,

	/**
	 * The database server ends with SIGKILL.
	 */
	DATABASE_CRASH,

	/**
	 * The synchronous standby of the database receives nothing, and some of the commits
	 * that wait for it are cancelled. At the end, the primary is killed and the standby
	 * is promoted.
	 */
	SYNC_PROMOTION,

	/**
	 * The standby receives nothing, and commits do not wait for it. At the end, the
	 * primary is killed and the standby is promoted, so that those commits are lost.
	 */
	ASYNC_PROMOTION,

	/**
	 * A JVM is suspended with SIGSTOP.
	 */
	PAUSE,

	/**
	 * A JVM ends with SIGKILL.
	 */
	KILL,

	/**
	 * A JVM shuts down gracefully after SIGTERM.
	 */
	RESTART;

	boolean isPromotion() {
		return this == SYNC_PROMOTION || this == ASYNC_PROMOTION;
	}

}
