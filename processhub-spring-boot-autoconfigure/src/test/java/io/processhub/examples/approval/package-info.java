/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * An approval with a deadline and cancellation.
 */
@NullMarked
package io.processhub.examples.approval;

import org.jspecify.annotations.NullMarked;
