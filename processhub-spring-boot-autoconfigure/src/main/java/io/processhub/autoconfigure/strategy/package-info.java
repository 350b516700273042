/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * Looks up strategies by name, and binds their options.
 */
@NullMarked
package io.processhub.autoconfigure.strategy;

import org.jspecify.annotations.NullMarked;
