/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor.definition;

import org.jspecify.annotations.Nullable;

import io.processhub.HubNode;
import io.processhub.directory.StoredSpec;
import io.processhub.process.ProcessStart;
import io.processhub.store.TakenRequests;
import io.processhub.supervisor.persistence.StatePersistence;

/**
 * A request to run a process on this node.
 *
 * @param spec the spec of the process
 * @param type the process type
 * @param epoch the epoch (fencing token) of the assignment
 * @param token identifies the assignment, or 0 if unknown; an instance that already runs
 * with the same token keeps running and adopts the higher epoch
 * @param handover the serialized state of the previous instance, or {@code null} if there
 * is none
 * @param replica the replica to run
 * @param restarts the number of earlier restarts of the process, on any node
 * @param source the origin of the state
 * @param cause the reason for the start
 * @param previousNode the node that the process comes from, or {@code null} if there is
 * none or it is unknown
 * @param requests the requests that were loaded from the store with the state
 */
public record Activation(StoredSpec spec, ProcessType type, long epoch, long token, byte @Nullable [] handover,
		Replica replica, int restarts, StateSource source, ProcessStart cause, @Nullable HubNode previousNode,
		TakenRequests requests) {

	/**
	 * Create the activation of a new process whose state was not loaded from a store.
	 */
	public Activation(StoredSpec spec, ProcessType type, long epoch, long token, byte @Nullable [] handover,
			Replica replica, int restarts) {
		this(spec, type, epoch, token, handover, replica, restarts, StateSource.HANDOVER, ProcessStart.CREATED, null,
				TakenRequests.NONE);
	}

	/**
	 * Return whether this activation may start a new instance. A stored process may only
	 * start with a state that was loaded from the store.
	 */
	public boolean canStartInstance() {
		return this.source == StateSource.LOADED
				|| (this.source == StateSource.HANDOVER && StatePersistence.acceptsHandover(this.type.states()));
	}

	/**
	 * Return a copy with a state that is known to be the newest, because it was loaded
	 * from the process store or from the quorum-replicated copy of a {@code CLUSTER}
	 * process.
	 * @param handover the serialized state, or {@code null} if there is none
	 */
	public Activation withLoadedState(byte @Nullable [] handover) {
		return with(handover, StateSource.LOADED);
	}

	public Activation withHandover(byte @Nullable [] handover) {
		return with(handover, this.source);
	}

	/**
	 * Return a copy that lets a running instance continue, but never starts a new one.
	 */
	public Activation forRunningInstance() {
		return with(this.handover, StateSource.INSTANCE);
	}

	private Activation with(byte @Nullable [] handover, StateSource source) {
		return new Activation(this.spec, this.type, this.epoch, this.token, handover, this.replica, this.restarts,
				source, this.cause, this.previousNode, this.requests);
	}

	public Activation withRequests(TakenRequests requests) {
		return new Activation(this.spec, this.type, this.epoch, this.token, this.handover, this.replica, this.restarts,
				this.source, this.cause, this.previousNode, requests);
	}

	public Activation withCause(ProcessStart cause) {
		return new Activation(this.spec, this.type, this.epoch, this.token, this.handover, this.replica, this.restarts,
				this.source, cause, this.previousNode, this.requests);
	}

	public Activation withPreviousNode(@Nullable HubNode previousNode) {
		return new Activation(this.spec, this.type, this.epoch, this.token, this.handover, this.replica, this.restarts,
				this.source, this.cause, previousNode, this.requests);
	}

	/**
	 * The origin of the state of an activation.
	 */
	public enum StateSource {

		/**
		 * The state comes from the previous instance or from the directory. It is ignored
		 * if this node has kept the state of an earlier instance with the same
		 * assignment.
		 */
		HANDOVER,

		/**
		 * The state is known to be the newest. It comes from the process store, or from
		 * the quorum-replicated copy of a {@code CLUSTER} process (see
		 * {@code engine.replication}).
		 */
		LOADED,

		/**
		 * The state is held by the running instance, so no new instance may start.
		 */
		INSTANCE

	}

}
