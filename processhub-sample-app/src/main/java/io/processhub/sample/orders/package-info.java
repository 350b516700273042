/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * An order saga, which is enabled by the profile {@code orders}.
 */
@NullMarked
package io.processhub.sample.orders;

import org.jspecify.annotations.NullMarked;
