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
 * A caller's invocation of a streaming method, with everything needed to call the method
 * again when the stream has to be reopened.
 *
 * @param processId the process id
 * @param replica the number of the instance, or {@link RoutedMessage#ANY_REPLICA}
 * @param creation the spec with which to start the process if it does not exist, or
 * {@code null}
 * @param invocation the method and its arguments
 * @param context the values of the caller's thread that are propagated with each call of
 * the method
 * @param timeout the timeout of each call of the method
 */
public record StreamRequest(String processId, int replica, @Nullable ProcessSpec creation, MethodInvocation invocation,
		Map<String, Object> context, Duration timeout) {

}
