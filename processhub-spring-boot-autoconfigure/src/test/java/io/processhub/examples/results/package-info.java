/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * Workflows with results, for an HTTP request and for a parent workflow.
 */
@NullMarked
package io.processhub.examples.results;

import org.jspecify.annotations.NullMarked;
