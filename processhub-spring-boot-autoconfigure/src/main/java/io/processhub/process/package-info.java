/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * Callback interfaces that a process class can implement, and the context that the hub
 * provides to its instances.
 */
@NullMarked
package io.processhub.process;

import org.jspecify.annotations.NullMarked;
