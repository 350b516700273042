/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub;

import java.util.concurrent.CompletableFuture;

/**
 * The pending result of a stop request. {@link #join()} returns a {@link StopResult} once
 * each process has stopped or failed to stop. It throws an exception only if the hub
 * rejected the request as a whole.
 *
 * @since 0.1.0
 */
public final class StopFuture extends HubFuture<StopResult> {

	/**
	 * Create a new future.
	 * @param result the underlying future, which provides the result
	 */
	public StopFuture(CompletableFuture<StopResult> result) {
		super(result);
	}

}
