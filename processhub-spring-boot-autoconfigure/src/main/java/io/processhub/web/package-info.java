/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * Exception handlers that map hub exceptions to HTTP error responses.
 */
@NullMarked
package io.processhub.web;

import org.jspecify.annotations.NullMarked;
