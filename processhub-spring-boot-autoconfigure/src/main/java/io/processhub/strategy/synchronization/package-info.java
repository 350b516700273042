/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * Built-in synchronization strategies, which decide how registry changes reach the other
 * nodes.
 */
@NullMarked
package io.processhub.strategy.synchronization;

import org.jspecify.annotations.NullMarked;
