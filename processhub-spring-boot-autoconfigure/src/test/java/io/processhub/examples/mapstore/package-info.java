/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * A custom process store.
 */
@NullMarked
package io.processhub.examples.mapstore;

import org.jspecify.annotations.NullMarked;
