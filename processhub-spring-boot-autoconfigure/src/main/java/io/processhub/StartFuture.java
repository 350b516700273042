/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub;

import java.util.concurrent.CompletableFuture;

/**
 * The pending result of a start request. {@link #join()} returns a {@link StartResult}
 * once each process has started or failed to start. It throws an exception only if the
 * hub rejected the request as a whole.
 *
 * @since 0.1.0
 */
public final class StartFuture extends HubFuture<StartResult> {

	/**
	 * Create a new future.
	 * @param result the underlying future, which provides the result
	 */
	public StartFuture(CompletableFuture<StartResult> result) {
		super(result);
	}

}
