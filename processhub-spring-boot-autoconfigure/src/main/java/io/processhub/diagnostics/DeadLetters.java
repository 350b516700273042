/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.diagnostics;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Groups the dead letters of a hub, and redrives or drops them in bulk. No method blocks.
 */
public interface DeadLetters {

	CompletableFuture<DeadLetterSummary> summarize(DeadLetterFilter filter);

	/**
	 * Start an operation on this node.
	 * @param timeout completes when the caller stops waiting for the end of the operation
	 * @return completes with the progress at the end or at the timeout, but not before
	 * the other nodes can find the operation
	 */
	CompletableFuture<BulkProgress> start(BulkRequest request, CompletableFuture<?> timeout);

	/**
	 * Return the progress of an operation of any node.
	 */
	CompletableFuture<Optional<BulkProgress>> progress(String id);

	/**
	 * Return the operations of all nodes that have not ended.
	 */
	CompletableFuture<List<BulkProgress>> active();

	/**
	 * Ask an operation of any node to stop.
	 * @return completes with the progress, which may not reflect the request yet
	 */
	CompletableFuture<Optional<BulkProgress>> stop(String id);

}
