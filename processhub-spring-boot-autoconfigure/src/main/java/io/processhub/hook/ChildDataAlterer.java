/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.hook;

/**
 * Customizes the spec and the nodes of a process just before it is started. Can be
 * declared as a bean, or registered with a hub at run time under
 * {@link HookKey#CHILD_DATA_ALTER}.
 * <p>
 * An alterer is called once for each process, on a worker thread of the node on which
 * {@code start} was called, and the start waits for it. Each alterer receives the result
 * of the previous one. If an alterer throws an exception or takes longer than one second,
 * the failure is logged and counted, and the process is started without the changes of
 * that alterer.
 *
 * @since 0.1.0
 */
@FunctionalInterface
public interface ChildDataAlterer {

	/**
	 * Customize a process that is about to be started.
	 * @param data the spec and the nodes of the process
	 * @return the given data, or a modified copy with the same process id
	 * @throws Exception if the alterer fails
	 */
	ChildDataAlter alter(ChildDataAlter data) throws Exception;

	/**
	 * Return the priority of this alterer if it is declared as a bean. Alterers with
	 * lower values are called first.
	 * @return the priority
	 */
	default int priority() {
		return HookHandler.DEFAULT_PRIORITY;
	}

}
