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
	 * Return the listener for the transactions that the handlers of the hub open.
	 * @return the listener
	 */
	default TransactionListener transactions() {
		return TransactionListener.NONE;
	}

	/**
	 * Return the diagnosis of the hub.
	 * @return the diagnosis
	 * @throws io.processhub.HubNotRunningException if the hub does not run on this node
	 */
	default HubDiagnostics diagnostics() {
		throw new IllegalStateException("This hub has no diagnostics");
	}

	/**
	 * Stop the hub. Called only while it runs.
	 * @return completes when nothing of the hub runs here any more
	 */
	CompletionStage<Void> stop();

}
