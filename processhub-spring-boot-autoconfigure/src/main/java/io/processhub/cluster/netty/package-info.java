/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * Direct connections between members, implemented with Netty.
 */
@NullMarked
package io.processhub.cluster.netty;

import org.jspecify.annotations.NullMarked;
