/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * The processes that are kept in the store: taking them for an instance, passivating and
 * removing them, recovering them after a full restart, and listing them. The writes of
 * running instances are in {@code engine.persistence}.
 */
@NullMarked
package io.processhub.engine.store;

import org.jspecify.annotations.NullMarked;
