/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * Tests for atomic handlers and for calls with idempotency keys.
 */
@NullMarked
package io.processhub.retry;

import org.jspecify.annotations.NullMarked;
