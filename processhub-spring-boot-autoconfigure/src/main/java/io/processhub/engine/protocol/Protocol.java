/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.protocol;

/**
 * The versions of the protocol between nodes. Each node announces the newest version that
 * it supports, and the hub uses the highest version that all its nodes support. Code must
 * therefore not use a feature until {@code Cluster.protocol()} has reached the version
 * that introduced the feature. The message format is versioned separately, see
 * {@link Frame}.
 */
public final class Protocol {

	/**
	 * The oldest protocol version that this node supports.
	 */
	public static final int OLDEST = 9;

	/**
	 * The Git commit of the release that uses the {@link #OLDEST} version.
	 */
	public static final String OLDEST_RELEASE = "841127b0";

	/**
	 * The newest version that this node supports.
	 */
	public static final int NEWEST = 10;

	/**
	 * The first protocol version in which nodes list, redrive and drop failed reminders.
	 */
	public static final int FAILED_REMINDERS = 10;

	/**
	 * The first protocol version in which the target of a move sends partial replies.
	 */
	public static final int PARTIAL_REPLIES = 10;

	/**
	 * The first protocol version in which a node repairs the directory for a joining
	 * node.
	 */
	public static final int REGISTRY_CATCH_UP = 10;

	/**
	 * The first protocol version in which nodes announce deleted messages.
	 */
	public static final int DELETIONS = 10;

	/**
	 * The first protocol version in which calls can have idempotency keys.
	 */
	public static final int KEYED_CALLS = 10;

	/**
	 * The first protocol version in which nodes run the tasks of remote queues and
	 * respect pauses.
	 */
	public static final int TASK_GRANTS = 10;

	/**
	 * The first protocol version in which requesters understand numbered requests, and
	 * failures for which they have no handler.
	 */
	public static final int REQUEST_OUTCOMES = 10;

	/**
	 * The first protocol version in which nodes wait for the results of processes.
	 */
	public static final int RESULTS = 10;

	/**
	 * The version from which nodes announce the ids of their static processes.
	 */
	public static final int STATIC_PROCESSES = 10;

	/**
	 * The first protocol version in which a node stores metadata and removes rows for
	 * another node.
	 */
	public static final int FORWARDED_WRITES = 10;

	/**
	 * The first protocol version in which a process recognizes a repeated offer of a
	 * state to merge.
	 */
	public static final int IDEMPOTENT_MERGES = 10;

	/**
	 * The first protocol version in which a slot and its backups refuse the process of a
	 * superseded start.
	 */
	public static final int SUPERSEDED_STARTS = 10;

	/**
	 * The first protocol version in which a slot and its backups refuse the claim of a
	 * request whose process has been removed.
	 */
	public static final int REMOVED_CLAIMS = 10;

	private Protocol() {
	}

}
