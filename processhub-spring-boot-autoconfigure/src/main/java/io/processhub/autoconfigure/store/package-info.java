/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * Auto-configuration for the process store.
 */
@NullMarked
package io.processhub.autoconfigure.store;

import org.jspecify.annotations.NullMarked;
