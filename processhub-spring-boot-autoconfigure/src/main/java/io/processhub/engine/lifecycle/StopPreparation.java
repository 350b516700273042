/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.lifecycle;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Work that precedes the removal of processes.
 */
@FunctionalInterface
public interface StopPreparation {

	/** The preparation that does nothing. */
	StopPreparation NONE = (ids, timeout) -> CompletableFuture.completedStage(null);

	/**
	 * Prepare a stop, without blocking.
	 * @param timeout the timeout of the whole stop
	 * @return a stage that completes normally when the stop may begin
	 */
	CompletionStage<?> prepare(List<String> ids, Duration timeout);

}
