/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * Runs tests of transactions with each transaction manager on each database.
 */
@NullMarked
package io.processhub.testing.transaction;

import org.jspecify.annotations.NullMarked;
