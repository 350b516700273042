/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * The application of docs/advanced/hooks.md, and a test for each hook that can be copied.
 */
@NullMarked
package io.processhub.examples.fleet;

import org.jspecify.annotations.NullMarked;
