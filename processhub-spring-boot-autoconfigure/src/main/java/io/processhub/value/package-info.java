/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * The rules that apply both to values sent between nodes and to values saved in the
 * store: a value is either read back with the same class, content and ordering, or is
 * refused when it is written.
 */
@NullMarked
package io.processhub.value;

import org.jspecify.annotations.NullMarked;
