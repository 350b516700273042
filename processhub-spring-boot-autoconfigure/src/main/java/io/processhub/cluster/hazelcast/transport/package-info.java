/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * Carries the messages of a hub over Hazelcast's executors and replicated maps, and
 * exchanges the details that members need to open direct connections to each other.
 */
@NullMarked
package io.processhub.cluster.hazelcast.transport;

import org.jspecify.annotations.NullMarked;
