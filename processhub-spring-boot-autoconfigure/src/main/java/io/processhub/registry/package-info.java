/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * The registry, which is each node's in-memory cache of the whole directory. Lookups use
 * it instead of making remote calls.
 */
@NullMarked
package io.processhub.registry;

import org.jspecify.annotations.NullMarked;
