/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * Support for testing applications that use ProcessHub, with in-memory hubs and manually
 * controlled time. Not for use in production code.
 */
@NullMarked
package io.processhub.test;

import org.jspecify.annotations.NullMarked;
