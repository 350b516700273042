/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * Built-in distribution strategies, which decide which nodes run a process.
 */
@NullMarked
package io.processhub.strategy.distribution;

import org.jspecify.annotations.NullMarked;
