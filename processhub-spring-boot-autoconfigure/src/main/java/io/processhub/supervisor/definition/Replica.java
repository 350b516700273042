/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor.definition;

import io.processhub.ProcessRole;

/**
 * Identifies one of the instances of a process, and its role.
 *
 * @param number the number of the replica, which is 0 for the primary
 * @param role the role of the instance
 * @param notifiedOfRole whether the instance is notified of its role
 */
public record Replica(int number, ProcessRole role, boolean notifiedOfRole) {

	/**
	 * The primary instance, which is active and is not notified of its role.
	 */
	public static final Replica FIRST = new Replica(0, ProcessRole.ACTIVE, false);

}
