/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * The examples of the guide on context propagation and Spring Security.
 */
@NullMarked
package io.processhub.examples.callcontext;

import org.jspecify.annotations.NullMarked;
