/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.client;

import java.time.Duration;

import org.jspecify.annotations.Nullable;

import io.processhub.ProcessSpec;

/**
 * The information that a client needs to call a process from any node of its hub.
 *
 * @param id the process id
 * @param replica the number of the instance, or {@code null} for any instance
 * @param creation the spec to start if the process does not exist, or {@code null} to
 * start nothing
 * @param timeout how long to wait for a reply, or {@code null} for the call timeout of
 * the hub
 */
public record ProcessAddress(String id, @Nullable Integer replica, @Nullable ProcessSpec creation,
		@Nullable Duration timeout) {

	public static ProcessAddress of(String id) {
		return new ProcessAddress(id, null, null, null);
	}

	public ProcessAddress withCreation(ProcessSpec creation) {
		return new ProcessAddress(this.id, this.replica, creation, this.timeout);
	}

	public ProcessAddress withTimeout(Duration timeout) {
		return new ProcessAddress(this.id, this.replica, this.creation, timeout);
	}

	/**
	 * Return whether this address selects a specific replica other than the active
	 * instance. The active instance has the replica number 0.
	 */
	boolean isSecondaryReplica() {
		return this.replica != null && this.replica > 0;
	}

}
