/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * Implements the hub operations beyond plain starts and stops: reconciling declared sets
 * of processes, manual moves, draining and rebalancing nodes, resetting processes, and
 * the passivation and reactivation of idle processes.
 */
@NullMarked
package io.processhub.engine.control;

import org.jspecify.annotations.NullMarked;
