/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * Streams of items from processes to subscribers on any node. The subscriber
 * ({@code Inlet}) grants credit to the process ({@code Outlet}), and subscribes again
 * after a gap.
 */
@NullMarked
package io.processhub.engine.streams;

import org.jspecify.annotations.NullMarked;
