/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * Micrometer metrics for hubs.
 */
@NullMarked
package io.processhub.metrics;

import org.jspecify.annotations.NullMarked;
