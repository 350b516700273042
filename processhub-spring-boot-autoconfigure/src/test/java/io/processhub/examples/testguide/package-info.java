/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * The examples of the testing guide and of the reference of the test kit.
 */
@NullMarked
package io.processhub.examples.testguide;

import org.jspecify.annotations.NullMarked;
