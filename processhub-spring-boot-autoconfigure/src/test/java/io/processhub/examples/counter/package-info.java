/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * The application that the README and docs/start/quick-start.md begin with.
 */
@NullMarked
package io.processhub.examples.counter;

import org.jspecify.annotations.NullMarked;
