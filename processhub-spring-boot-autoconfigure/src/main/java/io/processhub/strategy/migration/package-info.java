/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * Built-in migration strategies, which define how a process moves to another node.
 */
@NullMarked
package io.processhub.strategy.migration;

import org.jspecify.annotations.NullMarked;
