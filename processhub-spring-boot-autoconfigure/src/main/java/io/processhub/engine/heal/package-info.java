/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * Recovers a node after a split or a pause, and stops its processes while there is no
 * quorum.
 * <p>
 * <b>A node that stood still</b> for more than a second handles no message until it knows
 * whether others have taken over its processes ({@code PauseDetector}, {@code Recovery}).
 * On a suspended machine, only the wall clock may show that.
 * <p>
 * <b>Merge.</b> When a split heals, the members of the smaller side join the larger one,
 * and Hazelcast passes their slots to {@code Slot.merge}. What was removed on either side
 * stays removed, and what only one side knows is kept. If both sides run a process, the
 * instance of the larger side continues, under an epoch above both. The other one stops,
 * and its state is offered to the first if it is {@code ConflictAware}
 * ({@code StateMerger}). A node that has joined another side first adds to the directory
 * what runs on it and is unknown there ({@code Rejoin}).
 */
@NullMarked
package io.processhub.engine.heal;

import org.jspecify.annotations.NullMarked;
