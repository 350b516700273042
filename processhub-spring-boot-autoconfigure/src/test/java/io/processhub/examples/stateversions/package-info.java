/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * Examples of state classes that change between releases.
 */
@NullMarked
package io.processhub.examples.stateversions;

import org.jspecify.annotations.NullMarked;
