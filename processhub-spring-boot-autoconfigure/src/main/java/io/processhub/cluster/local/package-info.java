/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * A cluster within one JVM, for application tests and for the warm-up.
 */
@NullMarked
package io.processhub.cluster.local;

import org.jspecify.annotations.NullMarked;
