/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.routing;

import java.time.Duration;
import java.util.Map;

import org.jspecify.annotations.Nullable;

import io.processhub.ProcessSpec;
import io.processhub.supervisor.handler.MethodInvocation;

/**
 * What a caller wants who has called a method that streams.
 *
 * @param processId the process id
 * @param replica the number of the instance, or {@link Parcel#ANY_REPLICA}
 * @param creation what to start if there is no such process, or {@code null}
 * @param invocation the method and its arguments
 * @param context the values of the caller's thread that go with each call of the method
 * @param timeout how long such a call may take
 * @since 0.1.0
 */
public record StreamRequest(String processId, int replica, @Nullable ProcessSpec creation, MethodInvocation invocation,
		Map<String, Object> context, Duration timeout) {

}
