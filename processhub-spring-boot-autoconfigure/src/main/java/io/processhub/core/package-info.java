/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * The template that implements the operations of a hub, and access to all hubs of an
 * application.
 */
@NullMarked
package io.processhub.core;

import org.jspecify.annotations.NullMarked;
