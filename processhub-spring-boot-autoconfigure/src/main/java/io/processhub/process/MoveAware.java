/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.process;

/**
 * Implemented by a process that needs to postpone a move to another node at certain
 * times, for example while a match is being played.
 *
 * @since 0.1.0
 */
@FunctionalInterface
public interface MoveAware {

	/**
	 * Return whether the process may move now. Invoked on a worker thread, between two
	 * messages, before a move that can be postponed. Such a move happens when a node has
	 * joined, the hub is rebalanced, or the node is drained. If the process declines, the
	 * hub asks again a few seconds later, until the deadline of the drain or the
	 * {@code max-move-delay} of the hub has passed.
	 * <p>
	 * This method is not invoked when the node is leaving, or when the process is
	 * {@linkplain io.processhub.ClusterOperations#move moved explicitly}.
	 * @return whether the process may move; an exception is treated as {@code true}
	 */
	boolean mayMove();

}
