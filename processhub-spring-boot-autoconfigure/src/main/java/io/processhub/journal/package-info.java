/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * The entries of journals, their persistence format, and the message headers from which
 * entries are derived.
 */
@NullMarked
package io.processhub.journal;

import org.jspecify.annotations.NullMarked;
