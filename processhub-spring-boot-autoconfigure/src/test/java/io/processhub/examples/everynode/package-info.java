/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * An event that is published on every node of the cluster.
 */
@NullMarked
package io.processhub.examples.everynode;

import org.jspecify.annotations.NullMarked;
