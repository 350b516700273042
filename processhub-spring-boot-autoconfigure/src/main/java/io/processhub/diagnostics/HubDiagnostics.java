/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.diagnostics;

import java.util.concurrent.CompletionStage;

import io.processhub.ProcessHubException;

/**
 * The diagnosis of one running hub. No method blocks.
 *
 * @since 0.1.0
 */
public interface HubDiagnostics {

	/**
	 * Collect the figures of all nodes. Requests within a second share one result.
	 * @return the report, which does not wait for long for a node or for the store
	 */
	CompletionStage<HubReport> report();

	/**
	 * Make all messages of a group due now, with all their attempts.
	 * @param group the group, whose messages are dead or retrying
	 * @return the number of messages
	 * @throws IllegalStateException if the hub has no table for durable messages
	 */
	CompletionStage<Long> retry(Backlog.Key group);

	/**
	 * Return the diagnosis of a hub.
	 * @param hubs the bean with the hubs of the application
	 * @param hubId the id of one of them
	 * @return the diagnosis
	 * @throws ProcessHubException if the hub does not run on this node
	 * @throws IllegalStateException if the bean is not a {@link Source}
	 */
	static HubDiagnostics of(Object hubs, String hubId) {
		if (hubs instanceof Source source) {
			return source.diagnostics(hubId);
		}
		throw new IllegalStateException("The ProcessHubs bean of this application has no diagnostics");
	}

	/**
	 * Implemented by the hubs of an application, whose public interface lacks this
	 * method.
	 */
	@FunctionalInterface
	interface Source {

		HubDiagnostics diagnostics(String hubId);

	}

}
