/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor;

import java.util.concurrent.Executor;
import java.util.concurrent.Flow;

import org.jspecify.annotations.Nullable;

import io.processhub.annotation.OnOverflow;

/**
 * The publisher that a streaming method has returned, with the settings of that method.
 *
 * @param publisher the publisher of the items
 * @param overflow the policy of the method for slow subscribers, or {@code null} if it
 * declares none
 * @param readOnly whether the method leaves the state unchanged
 * @param instance the streams of the publishing instance
 * @param inContext runs a task on the calling thread with the propagated values of the
 * subscriber
 */
public record StreamSource(Flow.Publisher<?> publisher, @Nullable OnOverflow overflow, boolean readOnly,
		InstanceStreams instance, Executor inContext) {

}
