/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * The process types of the hub {@code devices}.
 */
@NullMarked
package io.processhub.context.unnamed.devices;

import org.jspecify.annotations.NullMarked;
