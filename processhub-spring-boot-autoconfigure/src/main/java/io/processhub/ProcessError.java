/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub;

import java.util.List;
import java.util.Optional;

import org.jspecify.annotations.Nullable;

/**
 * The reason why one process in a request could not be started or stopped.
 *
 * @param id the id of the process
 * @param node the name of the node on which the failure occurred, or {@code null} if no
 * node was involved
 * @param reason the kind of failure
 * @param message a human-readable description of the failure
 * @since 0.1.0
 */
public record ProcessError(String id, @Nullable String node, Reason reason, String message) {

	/**
	 * Convert the first error of a request to an exception whose message also counts the
	 * remaining errors.
	 */
	static Optional<ProcessHubException> asException(String hub, String request, List<ProcessError> errors) {
		if (errors.isEmpty()) {
			return Optional.empty();
		}
		String more = (errors.size() > 1) ? " (and %d more failed)".formatted(errors.size() - 1) : "";
		return Optional.of(errors.get(0).asException(hub, request, more));
	}

	private ProcessHubException asException(String hub, String request, String more) {
		String text = this.message + more;
		String detailed = "Process '%s' of hub '%s' could not be %s: %s".formatted(this.id, hub, request, text);
		return switch (this.reason) {
			case ALREADY_STARTED -> new ProcessAlreadyStartedException(hub, this.id, text);
			case NOT_FOUND -> new ProcessNotFoundException(hub, this.id, text);
			case UNKNOWN_TYPE -> new UnknownProcessTypeException(hub, this.id, text);
			case PARTITIONED -> new HubPartitionedException(hub, this.id, text);
			case OVERLOADED -> new NodeOverloadedException(hub, this.id, detailed);
			case START_FAILED -> new ProcessStartException(hub, this.id, detailed);
			case UNAVAILABLE, TIMEOUT, NODE_ABSENT -> new ProcessUnavailableException(hub, this.id, detailed);
		};
	}

	/**
	 * The kinds of failure.
	 */
	public enum Reason {

		/**
		 * A process with the id already exists.
		 */
		ALREADY_STARTED,

		/**
		 * No process with the id exists. For a start, the process has ended or was
		 * stopped before the start was confirmed.
		 */
		NOT_FOUND,

		/**
		 * The process type is not known on the node.
		 */
		UNKNOWN_TYPE,

		/**
		 * Creating or starting the instance threw an exception.
		 */
		START_FAILED,

		/**
		 * The node did not reply, left the cluster, or rejected the request.
		 */
		UNAVAILABLE,

		/**
		 * The request timed out.
		 */
		TIMEOUT,

		/**
		 * The hub has no quorum.
		 */
		PARTITIONED,

		/**
		 * The node on which the process must run is not in the cluster.
		 */
		NODE_ABSENT,

		/**
		 * The node has no memory left for the process.
		 */
		OVERLOADED

	}

}
