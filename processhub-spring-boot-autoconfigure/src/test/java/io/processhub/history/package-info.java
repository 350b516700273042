/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * Records the history of requests to real nodes while their network fails and their JVMs
 * are paused, killed and restarted, and checks that every acknowledged change survives.
 */
@NullMarked
package io.processhub.history;

import org.jspecify.annotations.NullMarked;
