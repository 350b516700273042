/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * The examples of the guides on calls, streams and reactive handlers.
 */
@NullMarked
package io.processhub.examples.callguide;

import org.jspecify.annotations.NullMarked;
