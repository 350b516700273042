/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * The application of docs/advanced/several-hubs.md.
 */
@NullMarked
package io.processhub.examples.pricing;

import org.jspecify.annotations.NullMarked;
