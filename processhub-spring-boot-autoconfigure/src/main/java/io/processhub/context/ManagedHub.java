/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.context;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

import io.processhub.core.ProcessHubTemplate;
import io.processhub.diagnostics.HubDiagnostics;
import io.processhub.strategy.HubView;
import io.processhub.supervisor.TransactionListener;

/**
 * A hub on this node that is started and stopped with the application.
 */
public interface ManagedHub {

	/**
	 * Return the template of the hub, which can be obtained before the hub has started.
	 */
	ProcessHubTemplate template();

	/**
	 * Return this node's current view of the hub.
	 * @return the view, or empty while the hub is not running
	 */
	default Optional<HubView> view() {
		return Optional.empty();
	}

	/**
	 * Start the hub. Never called while the hub is running.
	 * @return a stage that completes when the hub is running
	 */
	CompletionStage<Void> start();

	/**
	 * Start accepting processes, if the hub was configured to wait until the application
	 * is ready. May be called whether or not the hub is running.
	 * @return a stage that completes when this node accepts processes
	 */
	default CompletionStage<Void> takeProcesses() {
		return CompletableFuture.completedFuture(null);
	}

	/**
	 * Prepare for application shutdown by moving the local processes to other nodes and
	 * accepting no new ones, provided that other nodes exist. The hub remains usable
	 * until it is stopped. Called only while the hub is running.
	 * @return a stage that completes when no process is left to move, or the wait has
	 * timed out
	 */
	default CompletionStage<Void> stepAside() {
		return CompletableFuture.completedFuture(null);
	}

	/**
	 * Return the listener for the transactions that the hub's message handlers open.
	 */
	default TransactionListener transactions() {
		return TransactionListener.NONE;
	}

	/**
	 * Return the diagnostics of the hub.
	 * @throws io.processhub.HubNotRunningException if the hub is not running on this node
	 */
	default HubDiagnostics diagnostics() {
		throw new IllegalStateException("This hub has no diagnostics");
	}

	/**
	 * Stop the hub. Called only while the hub is running.
	 * @return a stage that completes when the hub has fully stopped on this node
	 */
	CompletionStage<Void> stop();

}
