/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.process;

import io.processhub.ProcessRole;

/**
 * Implemented by a process that needs to know its role among the replicas. The
 * {@code redundancy.redundancy-signal} property of the hub selects the roles of which the
 * process is notified.
 *
 * @since 0.1.0
 */
public interface RoleAware {

	/**
	 * Called with the initial role after {@link ProcessLifecycle#started}, and again
	 * after each change of role, before the first message is handled in the new role.
	 * Runs on a worker thread, and never concurrently with a handler. An exception
	 * crashes the process.
	 * @param role the new role
	 */
	void roleChanged(ProcessRole role);

}
