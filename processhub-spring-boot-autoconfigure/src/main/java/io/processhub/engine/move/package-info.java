/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * Moves processes to other nodes with their states and messages.
 * <p>
 * The steps of a move:
 * <ol>
 * <li>{@code reconcile.Reconciler} starts {@code move.Mover}, and
 * {@code move.MovePlanner} forms batches of the processes that belong elsewhere.</li>
 * <li>The migration strategy takes the steps of {@code move.MoveBatches}: the old
 * instance pauses or stops, and its messages are kept.</li>
 * <li>One step in the directory assigns the process to its new node, with its state. A
 * failure before that leaves it on the old node, a later one leaves it to the new
 * node.</li>
 * <li>There, {@code move.IncomingProcesses} runs it. If it cannot read the state, or does
 * not come up in a {@code HotSwap}, {@code move.ProcessReturner} gives it back in the
 * directory before the node answers. So the old instance continues only when the new one
 * no longer can.</li>
 * <li>{@code move.MoveBatches} forwards the kept messages before any later one
 * ({@code Router.whileHeld}).</li>
 * <li>{@code move.MoveRollback} lets what has not moved continue where the directory
 * says.</li>
 * </ol>
 * <p>
 * A state that is too large for the directory moves only when its node shuts down.
 * {@code move.StatePartSender} then sends the state to the new node before step 3, and
 * the directory keeps the last checkpoint as a fallback.
 * <p>
 * When the application context closes, a node first <em>steps aside</em>: it moves its
 * processes, but its beans can still use the hub. If no other node is {@code UP}, it
 * takes processes again, for good: otherwise two nodes that end together would make way
 * for each other for ever. What no other node can run leaves its state in the directory
 * ({@code move.Parking}). Late messages are forwarded until Hazelcast shuts down.
 */
@NullMarked
package io.processhub.engine.move;

import org.jspecify.annotations.NullMarked;
