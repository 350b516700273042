/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * Diagnostics for operators: the recent call statistics of each method, the deepest
 * mailboxes and slowest handlers of each node, and the problems that are derived from
 * these figures.
 * <p>
 * Only {@link io.processhub.diagnostics.MethodStatistics} is updated for each message.
 * All other figures are collected on request.
 */
@NullMarked
package io.processhub.diagnostics;

import org.jspecify.annotations.NullMarked;
