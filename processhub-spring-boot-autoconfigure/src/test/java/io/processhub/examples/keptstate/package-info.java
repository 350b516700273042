/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * Examples of state that survives migrations and failovers.
 */
@NullMarked
package io.processhub.examples.keptstate;

import org.jspecify.annotations.NullMarked;
