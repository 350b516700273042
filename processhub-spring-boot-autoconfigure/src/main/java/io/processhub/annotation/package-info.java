/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * Annotations that declare process types, their state and message handlers, and hooks.
 */
@NullMarked
package io.processhub.annotation;

import org.jspecify.annotations.NullMarked;
