/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * Utilities for all packages of the engine: timeouts, coalesced background tasks, and the
 * check whether this node is ready to act.
 */
@NullMarked
package io.processhub.engine.support;

import org.jspecify.annotations.NullMarked;
