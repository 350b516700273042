/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * Tests of requests, tasks, projections, expiry and erasure.
 */
@NullMarked
package io.processhub.workflow;

import org.jspecify.annotations.NullMarked;
