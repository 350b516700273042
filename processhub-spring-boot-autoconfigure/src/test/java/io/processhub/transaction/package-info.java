/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * Tests for transactions around the handlers of stored processes, on real databases.
 */
@NullMarked
package io.processhub.transaction;

import org.jspecify.annotations.NullMarked;
