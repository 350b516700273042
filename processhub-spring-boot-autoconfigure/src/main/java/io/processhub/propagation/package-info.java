/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * Propagation of thread-local values, such as the tenant of a request, from the sender of
 * a message to its handler.
 */
@NullMarked
package io.processhub.propagation;

import org.jspecify.annotations.NullMarked;
