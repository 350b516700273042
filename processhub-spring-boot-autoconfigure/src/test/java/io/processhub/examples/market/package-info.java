/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * The application of docs/recipes.md, docs/state.md, docs/messages.md and docs/web.md.
 */
@NullMarked
package io.processhub.examples.market;

import org.jspecify.annotations.NullMarked;
