/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * Streams items from processes to subscribers on any node, with credit-based
 * backpressure. The subscriber's end ({@code Inlet}) grants credit to the process's end
 * ({@code Outlet}), and resubscribes when items were lost or the instance is gone.
 */
@NullMarked
package io.processhub.engine.streams;

import org.jspecify.annotations.NullMarked;
