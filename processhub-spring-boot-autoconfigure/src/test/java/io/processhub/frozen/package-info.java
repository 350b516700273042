/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * Starts this version on databases that an earlier release has written. The databases
 * contain the names of the classes in this package, so do not move or rename them.
 */
@NullMarked
package io.processhub.frozen;

import org.jspecify.annotations.NullMarked;
