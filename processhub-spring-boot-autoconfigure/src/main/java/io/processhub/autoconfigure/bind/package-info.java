/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * Binds and validates configuration properties, including the arguments of the processes
 * that they declare, and suggests corrections for invalid properties.
 */
@NullMarked
package io.processhub.autoconfigure.bind;

import org.jspecify.annotations.NullMarked;
