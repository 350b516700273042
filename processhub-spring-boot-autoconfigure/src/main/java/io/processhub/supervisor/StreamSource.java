/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor;

import java.util.concurrent.Flow;

import org.jspecify.annotations.Nullable;

import io.processhub.annotation.OnOverflow;

/**
 * What a method that streams has returned.
 *
 * @param publisher the items
 * @param overflow what the method says about slow subscribers, if anything
 * @param readOnly whether the method leaves the state as it is
 * @param instance the streams of its instance
 * @since 0.1.0
 */
public record StreamSource(Flow.Publisher<?> publisher, @Nullable OnOverflow overflow, boolean readOnly,
		InstanceStreams instance) {

}
