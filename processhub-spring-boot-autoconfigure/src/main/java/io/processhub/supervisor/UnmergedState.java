/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor;

import io.processhub.supervisor.persistence.Assignment;

/**
 * The state of an instance that was stopped because this side of the cluster must not
 * work, or because another instance has taken its place. Thread-safe.
 *
 * @since 0.1.0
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
	 * Return what the instance ran under.
	 * @return its assignment
	 */
	public Assignment assignment() {
		return this.assignment;
	}

	/**
	 * Return whether the state can be united with that of another instance.
	 * @return whether the process can do that
	 */
	public boolean mergeable() {
		return this.mergeable;
	}

	/**
	 * Return the state as it was before the {@code stopping} callback of the instance.
	 * @return the serialized snapshot
	 */
	public byte[] state() {
		return this.state;
	}

}
