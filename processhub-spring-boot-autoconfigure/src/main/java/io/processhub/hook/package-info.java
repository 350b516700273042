/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * Hooks, which notify an application of events in a hub, and the payloads of these
 * events. In hook names, "child" means process.
 */
@NullMarked
package io.processhub.hook;

import org.jspecify.annotations.NullMarked;
