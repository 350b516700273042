/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * Built-in partition tolerance strategies, which decide which side of a network partition
 * keeps running.
 */
@NullMarked
package io.processhub.strategy.partition;

import org.jspecify.annotations.NullMarked;
