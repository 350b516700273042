/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * Strategy interfaces that define how a hub distributes, replicates and migrates
 * processes, synchronizes its registry, and reacts to network partitions. The subpackages
 * contain the built-in implementations.
 */
@NullMarked
package io.processhub.strategy;

import org.jspecify.annotations.NullMarked;
