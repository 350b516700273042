/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * The values that are persisted for a process, and their serialized forms. This package
 * depends on neither the supervisor nor the engine.
 * <p>
 * A {@link io.processhub.state.Snapshot} is everything that the next instance of a
 * process needs to continue. {@link io.processhub.state.StateSerializer} converts between
 * the application's objects and an {@link io.processhub.state.EncodedState}.
 * {@link io.processhub.state.SnapshotFormat} converts between snapshots and the bytes
 * that the directory, the replicated registers ({@code engine.replication}) and the store
 * keep without interpreting them.
 */
@NullMarked
package io.processhub.state;

import org.jspecify.annotations.NullMarked;
