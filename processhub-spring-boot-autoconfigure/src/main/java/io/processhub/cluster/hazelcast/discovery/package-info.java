/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * Finds the other members on a list of hosts or in Kubernetes, and guards joins and
 * merges against programs and members that do not respond.
 */
@NullMarked
package io.processhub.cluster.hazelcast.discovery;

import org.jspecify.annotations.NullMarked;
