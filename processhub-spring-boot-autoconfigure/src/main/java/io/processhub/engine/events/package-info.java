/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * Publishes the events of the hub to hooks, the event history, the log and observations.
 */
@NullMarked
package io.processhub.engine.events;

import org.jspecify.annotations.NullMarked;
