/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * Health indicators for hubs and the process store.
 */
@NullMarked
package io.processhub.health;

import org.jspecify.annotations.NullMarked;
