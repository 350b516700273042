/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * Connects hubs to a Hazelcast member, adjusts the logging of that member, and explains
 * why a member failed to start.
 */
@NullMarked
package io.processhub.autoconfigure.hazelcast;

import org.jspecify.annotations.NullMarked;
