/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * An order saga. The saga needs a database, so the profile {@code memory} leaves it out.
 */
@NullMarked
package io.processhub.sample.orders;

import org.jspecify.annotations.NullMarked;
