/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * Recovers a node after a network partition or a pause, and stops its processes while
 * there is no quorum.
 * <p>
 * <b>Pause.</b> A node that was paused for more than a second, for example by garbage
 * collection, handles no messages until it knows whether other nodes have taken over its
 * processes ({@code PauseDetector}, {@code Recovery}). If the whole machine was
 * suspended, only the wall clock may reveal the pause.
 * <p>
 * <b>Merge.</b> When a network partition heals, the members of the smaller side join the
 * larger side, and Hazelcast passes their slots to {@code Slot.merge}. A process that was
 * removed on either side stays removed, and a process that only one side knows is kept.
 * If both sides run a process, the instance on the larger side continues, under an epoch
 * higher than both. The other instance stops, and its state is offered to the surviving
 * instance if the process is {@code ConflictAware} ({@code StateMerger}). A node that has
 * joined another side first adds the processes that it runs to the directory of that
 * side, if they are unknown there ({@code Rejoin}).
 */
@NullMarked
package io.processhub.engine.heal;

import org.jspecify.annotations.NullMarked;
