/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * The examples of the pages about deployment, security, maintenance and overload.
 */
@NullMarked
package io.processhub.examples.operating;

import org.jspecify.annotations.NullMarked;
