/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * The interfaces through which a hub uses the cluster: membership, directory, messaging,
 * broadcast and serialization. They keep the engine independent of the cluster library,
 * which is Hazelcast in production.
 */
@NullMarked
package io.processhub.cluster;

import org.jspecify.annotations.NullMarked;
