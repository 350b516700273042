/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * Creation and migration of the tables of the JDBC store. No other package knows how
 * earlier releases stored their data.
 */
@NullMarked
package io.processhub.store.jdbc.migration;

import org.jspecify.annotations.NullMarked;
