/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.diagnostics;

import java.net.HttpURLConnection;
import java.security.Principal;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;

import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

import org.springframework.util.StringUtils;

import io.processhub.HubNotRunningException;
import io.processhub.logging.ErrorText;
import io.processhub.logging.EscapingLog;

/**
 * An action of the endpoint or the dashboard, which is recorded in the journals of the
 * processes that it affects.
 *
 * @param name the name of the action in its URL
 * @param id the id of the process, message or reminder, if the action has one
 * @param operator the {@linkplain #operator(String, Principal) origin} of the action
 */
public record OperatorAction(String name, @Nullable String id, String operator) {

	private static final Log logger = EscapingLog.of(OperatorAction.class);

	private static final long TIMEOUT_SECONDS = 2;

	public static String operator(String channel, @Nullable Principal user) {
		return (user != null) ? user.getName() + " (" + channel + ")" : channel;
	}

	/**
	 * Perform the action, and record it if it succeeds. A reset is recorded before it is
	 * attempted. Blocks. An unavailable journal does not prevent the action, which may be
	 * the remedy for an outage.
	 * @param status returns the HTTP status of the response
	 */
	public <T> T perform(Object hubs, String hub, Supplier<T> action, ToIntFunction<T> status) {
		if (this.name.equals("reset")) {
			// Record a reset first, because it leaves a passivated process stopped, and
			// a stopped process gets no more entries
			record(hubs, hub);
			return action.get();
		}
		Entries entries = prepare(hubs, hub);
		T response = action.get();
		if (status.applyAsInt(response) < HttpURLConnection.HTTP_MULT_CHOICE) {
			await(entries::append, false);
		}
		return response;
	}

	/**
	 * Record the action now. Blocks.
	 */
	public void record(Object hubs, String hub) {
		await(prepare(hubs, hub)::append, false);
	}

	private Entries prepare(Object hubs, String hub) {
		return (hubs instanceof HubDiagnostics.Source source && StringUtils.hasLength(this.id))
				? await(() -> source.diagnostics(hub).journalEntries(this), Entries.NONE) : Entries.NONE;
	}

	private <T> T await(Supplier<CompletionStage<T>> request, T fallback) {
		try {
			return request.get().toCompletableFuture().copy().orTimeout(TIMEOUT_SECONDS, TimeUnit.SECONDS).join();
		}
		catch (IllegalArgumentException | HubNotRunningException ex) {
			// The action itself reports an invalid id or a stopped hub
			return fallback;
		}
		catch (RuntimeException ex) {
			logger.warn("The journal may lack the action '%s' on '%s' by %s: %s".formatted(this.name, this.id,
					this.operator, ErrorText.withRoot(ex)));
			return fallback;
		}
	}

	/**
	 * The journal entries of an action, which have not been written yet.
	 */
	@FunctionalInterface
	public interface Entries {

		/** The entries of an action that affects no journal. */
		Entries NONE = () -> CompletableFuture.completedStage(true);

		CompletionStage<Boolean> append();

	}

}
