/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.diagnostics;

import java.util.concurrent.CompletionStage;

import io.processhub.ProcessHubException;

/**
 * Diagnostics for one running hub. No method blocks.
 */
public interface HubDiagnostics extends WarningSource {

	/**
	 * Collect the statistics of all nodes. Requests within one second share a result.
	 * @return completes with the report; slow nodes and a slow store are waited for only
	 * briefly
	 */
	CompletionStage<HubReport> report();

	/**
	 * Collect the backlog and the running attempts of the tasks from all nodes.
	 * @param name the name of a task, or an empty string for all tasks
	 * @return completes within a second, without the parts that have taken longer
	 */
	CompletionStage<TaskOverview> tasks(String name);

	/**
	 * Return the bulk operations on dead letters.
	 * @throws IllegalStateException if the hub has no table for durable messages
	 */
	DeadLetters deadLetters();

	/**
	 * Prepare the journal entries of an action that is about to be performed.
	 */
	CompletionStage<OperatorAction.Entries> journalEntries(OperatorAction action);

	/**
	 * Read the open requests of a process from the store, without activating the process.
	 * @return completes with a report, which has no requests if the process is not stored
	 */
	CompletionStage<ProcessReport.Stored> requests(String processId);

	ProcessInspection processes();

	/**
	 * Return the diagnostics of a hub.
	 * @param hubs the {@code ProcessHubs} bean of the application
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
	 * Implemented by the {@code ProcessHubs} bean, whose public interface does not expose
	 * diagnostics.
	 */
	@FunctionalInterface
	interface Source {

		HubDiagnostics diagnostics(String hubId);

	}

}
