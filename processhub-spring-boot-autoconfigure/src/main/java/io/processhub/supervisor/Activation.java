/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor;

import org.jspecify.annotations.Nullable;

import io.processhub.directory.StoredSpec;
import io.processhub.process.ProcessStart;
import io.processhub.supervisor.persistence.StatePersistence;

/**
 * The order to run a process here.
 *
 * @param spec what the process is
 * @param type its type
 * @param epoch the epoch of the assignment
 * @param token tells the assignment from others: an instance that runs under the same one
 * goes on under a higher epoch; 0 if it is not known
 * @param handover the serialized state of the instance before, or {@code null} if there
 * is none
 * @param replica which instance of the process it is
 * @param restarts how often the process was restarted before, on whichever node
 * @param source where the state comes from
 * @param cause why the instance starts
 * @since 0.1.0
 */
public record Activation(StoredSpec spec, ProcessType type, long epoch, long token, byte @Nullable [] handover,
		Replica replica, int restarts, StateSource source, ProcessStart cause) {

	/**
	 * Create the order to run an instance of a new process that was not taken from a
	 * store.
	 * @param spec what the process is
	 * @param type its type
	 * @param epoch the epoch of the assignment
	 * @param token tells the assignment from others
	 * @param handover the serialized state, or {@code null} if there is none
	 * @param replica which instance of the process it is
	 * @param restarts how often the process was restarted before
	 */
	public Activation(StoredSpec spec, ProcessType type, long epoch, long token, byte @Nullable [] handover,
			Replica replica, int restarts) {
		this(spec, type, epoch, token, handover, replica, restarts, StateSource.HANDOVER, ProcessStart.CREATED);
	}

	/**
	 * Return whether a new instance may begin like this. The state of a process with a
	 * store is known only when it was taken.
	 */
	boolean mayBegin() {
		return this.source == StateSource.TAKEN
				|| (this.source == StateSource.HANDOVER && StatePersistence.acceptsHandover(this.type.states()));
	}

	/**
	 * Return a copy with the state from the store or the register of the process.
	 * @param handover the serialized state, or {@code null} if there is none
	 * @return the copy
	 */
	public Activation taken(byte @Nullable [] handover) {
		return with(handover, StateSource.TAKEN);
	}

	/**
	 * Return a copy with another state.
	 * @param handover the serialized state, or {@code null} if there is none
	 * @return the copy
	 */
	public Activation withHandover(byte @Nullable [] handover) {
		return with(handover, this.source);
	}

	/**
	 * Return a copy that lets a running instance continue, but starts no new one.
	 * @return the copy
	 */
	public Activation continuing() {
		return with(this.handover, StateSource.INSTANCE);
	}

	private Activation with(byte @Nullable [] handover, StateSource source) {
		return new Activation(this.spec, this.type, this.epoch, this.token, handover, this.replica, this.restarts,
				source, this.cause);
	}

	/**
	 * Return a copy with another cause.
	 * @param cause why the instance starts
	 * @return the copy
	 */
	public Activation because(ProcessStart cause) {
		return new Activation(this.spec, this.type, this.epoch, this.token, this.handover, this.replica, this.restarts,
				this.source, cause);
	}

	/**
	 * Where the state of an activation comes from.
	 */
	public enum StateSource {

		/**
		 * The previous instance or the directory. A state that an instance has left on
		 * this node under the same assignment takes precedence.
		 */
		HANDOVER,

		/**
		 * The store or the register, which is known to have the newest state.
		 */
		TAKEN,

		/**
		 * The instance that is running.
		 */
		INSTANCE

	}

}
