/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.context;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

import io.processhub.core.ProcessHubTemplate;
import io.processhub.strategy.HubView;

/**
 * A hub on this node that is started and stopped with the application.
 *
 * @since 0.1.0
 */
public interface ManagedHub {

	/**
	 * Return the operations of the hub, which are available before it runs.
	 */
	ProcessHubTemplate template();

	/**
	 * Return what this node sees of the hub now.
	 * @return the view, or nothing while the hub does not run
	 */
	default Optional<HubView> view() {
		return Optional.empty();
	}

	/**
	 * Start the hub. Not called while it runs.
	 * @return completes when the hub runs
	 */
	CompletionStage<Void> start();

	/**
	 * Take processes from now on, if the hub was to run without any until the application
	 * is ready. Called whether or not it runs.
	 * @return completes when this node takes processes
	 */
	default CompletionStage<Void> takeProcesses() {
		return CompletableFuture.completedFuture(null);
	}

	/**
	 * Move the processes of this node to others and take no more, as long as there are
	 * others, because the application ends. The hub is used until it is stopped. Called
	 * only while it runs.
	 * @return completes when nothing is left to be moved, or it takes too long to wait
	 * for it
	 */
	default CompletionStage<Void> stepAside() {
		return CompletableFuture.completedFuture(null);
	}

	/**
	 * Prepare for a transaction that the calling thread is about to open, if a handler of
	 * the hub runs on it.
	 */
	default void beforeTransaction() {
	}

	/**
	 * Let the process whose handler runs on the calling thread, if any, take part in the
	 * commit that is about to follow.
	 */
	default void beforeCommit() {
	}

	/**
	 * Stop the hub. Called only while it runs.
	 * @return completes when nothing of the hub runs here any more
	 */
	CompletionStage<Void> stop();

}
