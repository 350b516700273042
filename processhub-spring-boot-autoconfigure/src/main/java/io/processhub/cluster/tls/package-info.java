/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * Mutual TLS between nodes, with the JDK alone and for any transport.
 */
@NullMarked
package io.processhub.cluster.tls;

import org.jspecify.annotations.NullMarked;
