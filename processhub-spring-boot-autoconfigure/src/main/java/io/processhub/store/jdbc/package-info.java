/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * The JDBC implementation of the process store and of its durable messages.
 */
@NullMarked
package io.processhub.store.jdbc;

import org.jspecify.annotations.NullMarked;
