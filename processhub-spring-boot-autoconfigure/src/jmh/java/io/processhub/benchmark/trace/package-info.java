/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * Timelines of calls and takeovers: what happened when, on all nodes.
 */
@NullMarked
package io.processhub.benchmark.trace;

import org.jspecify.annotations.NullMarked;
