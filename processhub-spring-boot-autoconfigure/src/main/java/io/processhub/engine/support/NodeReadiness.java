/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.support;

import java.time.Duration;
import java.util.concurrent.CompletionStage;

/**
 * Reports whether this node is currently ready to act on processes.
 */
public interface NodeReadiness {

	/**
	 * Return whether the hub is running on this node, which means that it has joined the
	 * cluster and has not begun to stop its processes.
	 */
	boolean isRunning();

	/**
	 * Return whether this node's view may be stale, because the node has not caught up
	 * yet after a JVM pause or after a network partition has healed.
	 */
	boolean isRecovering();

	/**
	 * Return whether this node may take over, migrate and stop processes. This requires
	 * that the hub is running, has a quorum, and has a current view.
	 */
	boolean mayAct();

	/**
	 * Wait until this node's view is current.
	 * @return completes when the view is current, or fails at the timeout
	 */
	CompletionStage<Void> whenViewCurrent(Duration timeout);

}
