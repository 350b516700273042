/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor.definition;

import org.jspecify.annotations.Nullable;

import io.processhub.HubNode;
import io.processhub.directory.StoredSpec;
import io.processhub.supervisor.persistence.Assignment;

/**
 * The spec and type of the process in a cell, and its assignment to this node.
 *
 * @param spec the spec of the process
 * @param type the process type
 * @param epoch the current epoch of the assignment
 * @param token identifies the assignment
 * @param initialEpoch the epoch with which the process was activated on this node, which
 * stays the same when the current epoch is raised
 * @param replica the replica that the cell runs
 * @param restarts the number of restarts before the process came to this node
 * @param previousNode the node that the process came from, or {@code null} if there is
 * none or it is unknown
 */
public record CellDescriptor(StoredSpec spec, ProcessType type, long epoch, long token, long initialEpoch,
		Replica replica, int restarts, @Nullable HubNode previousNode) {

	public static CellDescriptor of(Activation activation) {
		return new CellDescriptor(activation.spec(), activation.type(), activation.epoch(), activation.token(),
				activation.epoch(), activation.replica(), activation.restarts(), activation.previousNode());
	}

	/**
	 * Return a copy with the epoch and token of the activation, and the given replica.
	 */
	public CellDescriptor withEpochOf(Activation activation, Replica replica) {
		return new CellDescriptor(this.spec, this.type, activation.epoch(), activation.token(), this.initialEpoch,
				replica, this.restarts, this.previousNode);
	}

	public Assignment assignment() {
		return new Assignment(this.epoch, this.token, this.replica.number());
	}

	/**
	 * Return the assignment with the epoch of the initial activation on this node.
	 */
	public Assignment initialAssignment() {
		return new Assignment(this.initialEpoch, this.token, this.replica.number());
	}

}
