/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * The shop of the tutorial after step 1, with the cart in memory.
 */
@NullMarked
package io.processhub.examples.tutorial.memory;

import org.jspecify.annotations.NullMarked;
