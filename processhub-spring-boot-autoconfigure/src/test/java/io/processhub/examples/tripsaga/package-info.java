/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * A saga with timeouts and compensation, and its projection, expiry and erasure.
 */
@NullMarked
package io.processhub.examples.tripsaga;

import org.jspecify.annotations.NullMarked;
