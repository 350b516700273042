/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * Limits the heap usage of active processes, queued messages and serialized values.
 */
@NullMarked
package io.processhub.memory;

import org.jspecify.annotations.NullMarked;
