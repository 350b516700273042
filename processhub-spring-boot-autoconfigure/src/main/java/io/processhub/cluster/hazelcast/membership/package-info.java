/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * Tracks the members of the cluster and their zones, lets a member rejoin, and makes sure
 * that the promotion of backups completes when a member has left.
 */
@NullMarked
package io.processhub.cluster.hazelcast.membership;

import org.jspecify.annotations.NullMarked;
