/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * The example of docs/guide/journal.md.
 */
@NullMarked
package io.processhub.examples.journal;

import org.jspecify.annotations.NullMarked;
