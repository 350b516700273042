/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * Instrumentation of a hub: Micrometer observations for tracing, and monitor callbacks
 * for metrics.
 */
@NullMarked
package io.processhub.observation;

import org.jspecify.annotations.NullMarked;
