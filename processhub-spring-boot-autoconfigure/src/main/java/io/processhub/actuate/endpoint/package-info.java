/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * The {@code processhub} actuator endpoint, which shows where processes run and why, and
 * offers administrative operations.
 */
@NullMarked
package io.processhub.actuate.endpoint;

import org.jspecify.annotations.NullMarked;
