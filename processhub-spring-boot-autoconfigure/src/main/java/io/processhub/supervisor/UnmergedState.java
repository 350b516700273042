/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor;

import io.processhub.supervisor.persistence.Assignment;

/**
 * The state of an instance that was stopped because this side of a network partition has
 * no quorum, or because another instance has replaced it. Thread-safe.
 */
public final class UnmergedState {

	private final Assignment assignment;

	private final boolean mergeable;

	private final byte[] state;

	UnmergedState(Assignment assignment, byte[] state, boolean mergeable) {
		this.assignment = assignment;
		this.state = state;
		this.mergeable = mergeable;
	}

	/**
	 * Return the assignment of the stopped instance.
	 */
	public Assignment assignment() {
		return this.assignment;
	}

	/**
	 * Return whether the process supports merging this state into another instance.
	 */
	public boolean mergeable() {
		return this.mergeable;
	}

	/**
	 * Return the serialized snapshot, which was taken before the {@code stopping}
	 * callback of the instance.
	 */
	public byte[] state() {
		return this.state;
	}

}
