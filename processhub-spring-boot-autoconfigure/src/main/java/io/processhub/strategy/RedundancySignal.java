/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.strategy;

import io.processhub.ProcessRole;

/**
 * Selects the roles (active, passive or both) that an instance of a replicated process is
 * notified of. The notification is sent after the instance has started, and whenever its
 * role changes.
 *
 * @since 0.1.0
 * @see io.processhub.process.RoleAware
 */
public enum RedundancySignal {

	/**
	 * Do not notify instances of their role.
	 */
	NONE,

	/**
	 * Notify an instance when it becomes active.
	 */
	ACTIVE,

	/**
	 * Notify an instance when it becomes passive.
	 */
	PASSIVE,

	/**
	 * Notify an instance of both roles.
	 */
	ALL;

	/**
	 * Return whether an instance is notified of the given role.
	 * @param role the role of the instance
	 * @return {@code true} if this signal includes the role
	 */
	public boolean tells(ProcessRole role) {
		return this == ALL || name().equals(role.name());
	}

}
