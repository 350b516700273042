/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * The shop of the tutorial after its last step.
 */
@NullMarked
package io.processhub.examples.tutorial.complete;

import org.jspecify.annotations.NullMarked;
