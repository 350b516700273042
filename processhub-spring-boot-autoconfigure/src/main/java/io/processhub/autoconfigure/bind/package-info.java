/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * Binds and validates configuration properties, including the arguments of static
 * processes, and suggests corrections for invalid ones.
 */
@NullMarked
package io.processhub.autoconfigure.bind;

import org.jspecify.annotations.NullMarked;
