/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * Durable messages in applications.
 */
@NullMarked
package io.processhub.durable;

import org.jspecify.annotations.NullMarked;
