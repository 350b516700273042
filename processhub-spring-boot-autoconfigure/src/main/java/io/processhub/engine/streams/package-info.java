/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * Streams of items from processes to subscribers on any node.
 */
@NullMarked
package io.processhub.engine.streams;

import org.jspecify.annotations.NullMarked;
