/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * Auto-configuration for the {@code processhub} actuator endpoint and the info
 * contributor.
 */
@NullMarked
package io.processhub.autoconfigure.endpoint;

import org.jspecify.annotations.NullMarked;
