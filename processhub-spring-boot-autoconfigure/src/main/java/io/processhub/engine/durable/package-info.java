/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * Durable messages: into the store, and from there to their processes.
 */
@NullMarked
package io.processhub.engine.durable;

import org.jspecify.annotations.NullMarked;
