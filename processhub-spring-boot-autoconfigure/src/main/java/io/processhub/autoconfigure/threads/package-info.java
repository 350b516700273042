/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * The executors and the scheduler that the hubs of an application share.
 */
@NullMarked
package io.processhub.autoconfigure.threads;

import org.jspecify.annotations.NullMarked;
