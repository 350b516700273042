/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor;

import io.processhub.directory.StoredSpec;
import io.processhub.supervisor.persistence.Assignment;

/**
 * What a process is, and what it runs under on this node.
 *
 * @param spec what the process is
 * @param type its type
 * @param epoch the epoch of the assignment
 * @param token tells the assignment from others
 * @param takenEpoch the epoch that the process was taken under when it came here, which
 * does not change while the assignment continues
 * @param replica which instance of the process it is
 * @param restarts how often the process was restarted before it came here
 */
record Assigned(StoredSpec spec, ProcessType type, long epoch, long token, long takenEpoch, Replica replica,
		int restarts) {

	static Assigned of(Activation activation) {
		return new Assigned(activation.spec(), activation.type(), activation.epoch(), activation.token(),
				activation.epoch(), activation.replica(), activation.restarts());
	}

	/**
	 * Continue under another epoch.
	 */
	Assigned continued(Activation activation, Replica replica) {
		return new Assigned(this.spec, this.type, activation.epoch(), activation.token(), this.takenEpoch, replica,
				this.restarts);
	}

	Assignment assignment() {
		return new Assignment(this.epoch, this.token, this.replica.number());
	}

	/**
	 * Return the assignment as it was when the process came here.
	 */
	Assignment taken() {
		return new Assignment(this.takenEpoch, this.token, this.replica.number());
	}

}
