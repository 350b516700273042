/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.dashboard;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;

import io.processhub.ProcessHubException;
import io.processhub.ProcessHubOperations;

/**
 * Executes the move, drain and undrain actions of the dashboard, which are available
 * unless it is read-only.
 */
final class DashboardActions {

	/**
	 * The header that the dashboard sends with each action, as CSRF protection. A page
	 * from another origin cannot send it unless the server allows that through CORS.
	 */
	static final String HEADER = "X-ProcessHub";

	private static final long TIMEOUT_SECONDS = 10;

	private DashboardActions() {
	}

	/**
	 * Run the action that a request path identifies.
	 * @param id the process id, which only a move uses
	 * @return the result to show to the user, or empty if there is no such action
	 */
	static Optional<ActionResult> run(ProcessHubOperations hub, String path, String id, String node) {
		try {
			return switch (path) {
				case "/move" -> Optional.of(await(hub.move(id, node)));
				case "/drain" -> Optional.of(await(hub.drain(node)));
				case "/undrain" -> Optional.of(await(hub.undrain(node)));
				default -> Optional.empty();
			};
		}
		catch (ProcessHubException | IllegalArgumentException ex) {
			return Optional.of(new ActionResult(false, String.valueOf(ex.getMessage())));
		}
	}

	private static ActionResult await(CompletableFuture<Void> action) {
		try {
			return action.thenApply((done) -> new ActionResult(true, "Done."))
				.completeOnTimeout(new ActionResult(true, "Still in progress. The action continues in the background."),
						TIMEOUT_SECONDS, TimeUnit.SECONDS)
				.join();
		}
		catch (CompletionException ex) {
			if (ex.getCause() instanceof ProcessHubException failure) {
				return new ActionResult(false, String.valueOf(failure.getMessage()));
			}
			throw ex;
		}
	}

	/**
	 * The result of an action.
	 *
	 * @param done whether the action has succeeded or is still in progress, as opposed to
	 * having failed
	 * @param text the message to show to the user
	 */
	record ActionResult(boolean done, String text) {

	}

}
