/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * The persistence of a process's state, with one class for each durability mode:
 * <ul>
 * <li>{@code VolatilePersistence} for {@code NONE}</li>
 * <li>{@code PeriodicPersistence} for {@code PERIODIC}</li>
 * <li>{@code WriteThroughPersistence} for {@code CLUSTER} and {@code STORE}</li>
 * </ul>
 * <p>
 * Each cell has one {@link io.processhub.supervisor.persistence.StatePersistence}, and
 * the rest of the supervisor never tests the mode. This package sees the cell only
 * through {@link io.processhub.supervisor.persistence.CellHandle}, and the engine only
 * through {@link io.processhub.supervisor.persistence.StateWriter}.
 * <p>
 * Mutable state is guarded by the monitor of the cell. Code of the application, which
 * includes the serialization of state, never runs under that monitor.
 */
@NullMarked
package io.processhub.supervisor.persistence;

import org.jspecify.annotations.NullMarked;
