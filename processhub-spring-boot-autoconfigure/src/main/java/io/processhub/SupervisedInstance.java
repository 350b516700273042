/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub;

import org.jspecify.annotations.Nullable;

/**
 * A snapshot of the instance of a process on this node.
 *
 * @param id the process id
 * @param type the process type
 * @param role the role of the instance among the replicas
 * @param status what the instance is doing
 * @param restarts how often the restart policy has restarted the process, on any node
 * @param lastFailure the most recent crash on this node, or {@code null} if there has
 * been none. The failure is forgotten when the process moves, is stopped or passivated,
 * or is started again after it has failed permanently
 * @since 0.1.0
 * @see HubProcessSupervisor
 */
public record SupervisedInstance(String id, String type, ProcessRole role, Status status, int restarts,
		@Nullable ProcessFailure lastFailure) {

	/**
	 * The stages in the life of an instance.
	 */
	public enum Status {

		/**
		 * The state is being loaded, or the bean is being created and started.
		 */
		STARTING,

		/**
		 * The instance handles messages.
		 */
		RUNNING,

		/**
		 * The previous instance has ended, and the next one is waiting for its backoff or
		 * is starting. Messages are queued.
		 */
		RESTARTING,

		/**
		 * The instance is being stopped or suspended, because it has ended or crashed, or
		 * because the process is being stopped, moved, passivated or restarted on
		 * request.
		 */
		STOPPING,

		/**
		 * The process cannot run, because this node has no quorum or the newest state is
		 * on unreachable nodes.
		 */
		WAITING,

		/**
		 * The process has failed permanently, and has no bean until it is
		 * {@linkplain HubProcessSupervisor#restart(String) restarted}.
		 */
		FAILED

	}

}
