/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * The values that are persisted for a process, and their serialized forms. This package
 * knows neither the supervisor nor the engine.
 * <p>
 * A {@link io.processhub.state.Snapshot} is everything that the next instance needs.
 * {@link io.processhub.state.StateSerializer} converts between the application's objects
 * and an {@link io.processhub.state.EncodedState}.
 * {@link io.processhub.state.SnapshotFormat} converts between snapshots and the bytes
 * that the directory, the registers and the store keep without interpreting them.
 */
@NullMarked
package io.processhub.state;

import org.jspecify.annotations.NullMarked;
