/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * The figures for an operator: recent calls of each method, deep mailboxes and slow
 * handlers of each node, and the problems that follow from them.
 * <p>
 * Only {@link io.processhub.diagnostics.MethodStatistics} is updated for each message.
 * All other figures are collected on request.
 */
@NullMarked
package io.processhub.diagnostics;

import org.jspecify.annotations.NullMarked;
