/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * Orders that reach a warehouse by durable messages.
 */
@NullMarked
package io.processhub.examples.orders;

import org.jspecify.annotations.NullMarked;
