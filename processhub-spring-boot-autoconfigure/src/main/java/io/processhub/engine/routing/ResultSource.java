/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.routing;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;

import org.jspecify.annotations.Nullable;

import io.processhub.ProcessSpec;

/**
 * Provides the results of processes to references, because routing must not depend on the
 * package {@code engine.messages}.
 */
@FunctionalInterface
public interface ResultSource {

	CompletableFuture<@Nullable Object> result(String id, @Nullable ProcessSpec creation, Class<?> type,
			Duration timeout);

}
