/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * Adds TLS to the connections between Hazelcast members.
 */
@NullMarked
package io.processhub.cluster.hazelcast.tls;

import org.jspecify.annotations.NullMarked;
