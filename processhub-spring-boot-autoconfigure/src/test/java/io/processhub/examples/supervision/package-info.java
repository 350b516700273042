/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * The example of the supervisor.
 */
@NullMarked
package io.processhub.examples.supervision;

import org.jspecify.annotations.NullMarked;
