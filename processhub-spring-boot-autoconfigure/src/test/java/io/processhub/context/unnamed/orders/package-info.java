/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * The process types of the hub {@code orders}.
 */
@NullMarked
package io.processhub.context.unnamed.orders;

import org.jspecify.annotations.NullMarked;
