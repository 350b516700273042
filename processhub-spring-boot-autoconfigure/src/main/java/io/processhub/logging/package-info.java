/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * Logging utilities: rate limiting, safe handling of exceptions from user code, reports
 * of slow startup steps, and suggestions for misspelt names.
 */
@NullMarked
package io.processhub.logging;

import org.jspecify.annotations.NullMarked;
