/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * The order saga of the manual.
 */
@NullMarked
package io.processhub.examples.saga;

import org.jspecify.annotations.NullMarked;
