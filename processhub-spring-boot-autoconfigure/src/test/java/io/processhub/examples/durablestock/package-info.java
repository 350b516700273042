/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * The examples of durable messages, tasks and the outbox.
 */
@NullMarked
package io.processhub.examples.durablestock;

import org.jspecify.annotations.NullMarked;
