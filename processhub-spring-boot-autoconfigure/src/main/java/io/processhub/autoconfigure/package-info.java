/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * Auto-configuration for hubs, with their configuration properties and failure analyzers.
 */
@NullMarked
package io.processhub.autoconfigure;

import org.jspecify.annotations.NullMarked;
