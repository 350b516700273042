/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * The warm-up, which loads and compiles the code for calls and failovers before a node
 * needs it.
 */
@NullMarked
package io.processhub.autoconfigure.warmup;

import org.jspecify.annotations.NullMarked;
