/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * Examples of labels, postponed migrations, replica roles and hooks.
 */
@NullMarked
package io.processhub.examples.arena;

import org.jspecify.annotations.NullMarked;
