/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub;

import java.util.concurrent.CompletableFuture;

/**
 * The pending result of {@link LifecycleOperations#ensure reconciling} a set of
 * processes. {@link #join()} returns an {@link EnsureResult}, and throws an exception
 * only if the hub rejected the request as a whole.
 *
 * @since 0.1.0
 */
public final class EnsureFuture extends HubFuture<EnsureResult> {

	/**
	 * Create a new future.
	 * @param result the underlying future, which provides the result
	 */
	public EnsureFuture(CompletableFuture<EnsureResult> result) {
		super(result);
	}

}
