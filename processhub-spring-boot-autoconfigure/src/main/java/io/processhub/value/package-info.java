/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * The contract that the codec between nodes and the codec of the store share: a value is
 * read back with its class, content and ordering, or is refused when it is written.
 */
@NullMarked
package io.processhub.value;

import org.jspecify.annotations.NullMarked;
