/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.process;

/**
 * May be implemented by a process that does not want to move to another node at any time,
 * such as a match that is being played.
 *
 * @since 0.1.0
 */
@FunctionalInterface
public interface MoveAware {

	/**
	 * Return whether the process may move now. Called between two messages, on a worker
	 * thread, before a move that can wait: because a node has joined, the hub is
	 * rebalanced, or the node is drained. If it may not, it is asked again some seconds
	 * later, until the deadline of the drain or the {@code max-move-delay} of the hub has
	 * passed.
	 * <p>
	 * Not called if the move cannot wait, because the node is leaving, or if the process
	 * is {@linkplain io.processhub.ProcessHubOperations#move moved by hand}.
	 * @return whether it may move; an exception counts as yes
	 */
	boolean mayMove();

}
