/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * Decides on which nodes the instances of processes belong, but does not start, migrate
 * or stop them.
 * <p>
 * Each additional replica has its own record in the slot of its process
 * ({@code ReplicaId}). {@code ReplicaPlan} is a pure function of these records and the
 * nodes, so all nodes calculate the same plan and each executes its own part.
 */
@NullMarked
package io.processhub.engine.placement;

import org.jspecify.annotations.NullMarked;
