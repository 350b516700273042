/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * The application of docs/how-to/poller-per-row.md, docs/guide/state.md,
 * docs/guide/calling.md and docs/how-to/http-errors.md.
 */
@NullMarked
package io.processhub.examples.market;

import org.jspecify.annotations.NullMarked;
