/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * Internal implementation of process references, and of the JDK proxies that call a
 * process through an interface.
 */
@NullMarked
package io.processhub.client;

import org.jspecify.annotations.NullMarked;
